#include "console/requests/submit/request_form.h"

#include "console/locks/plain_question.h"
#include "console/requests/fields/key_value_editor.h"
#include "console/requests/fields/value_question.h"
#include "console/requests/submit/draft_preview.h"
#include "console/session/error_text.h"
#include "console/style/text_style.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_text.h"
#include "shared/api/request_warnings.h"
#include "shared/checks/plain_settings.h"
#include "shared/checks/reason_check.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Returns an error about a set's member as if that member had been submitted alone.
client::ApiError withoutMemberPointers(client::ApiError error)
{
    for (core::ErrorDetail &detail : error.error.details)
        detail.pointer = detail.pointer.section(u'/', 3, -1, QString::SectionIncludeLeadingSep);
    std::erase_if(error.error.details, [&](const core::ErrorDetail &detail) {
        return detail.pointer.isEmpty() && detail.detail == error.error.message;
    });
    return error;
}

} // namespace

client::ApiError withUnifiedKeyPointers(client::ApiError error)
{
    for (core::ErrorDetail &detail : error.error.details) {
        for (const QLatin1StringView member : {"/key_values_b64"_L1, "/target_keys"_L1}) {
            if (detail.pointer.startsWith(member))
                detail.pointer.replace(0, member.size(), u"/key_values"_s);
        }
        // The displayed error starts with the part of the pointer below the field, so make that
        // part readable.
        if (detail.pointer.endsWith("/generate/alphabet"_L1))
            detail.pointer.replace(u"/generate/alphabet"_s, u" (%1)"_s.arg(tr("characters")));
    }
    return error;
}

client::SetMemberDraft setMemberOf(const client::RequestDraft &draft, const RequestContent &content)
{
    client::SetMemberDraft member{.draft = draft, .keys = content.keys};
    if (!content.values)
        return member;
    for (const auto &[keyName, value, generate, isKept, isRemoved, ask, type, originalId] :
         *content.values)
        member.values.push_back(
            {keyName, value.clone(), generate, isKept, isRemoved, ask, type, originalId});
    return member;
}

RequestForm::RequestForm(Session &session, const QString &title, const QString &sendText,
                         QWidget *parent)
    : FormDialog(title, sendText, Enter::DoesNothing, parent), m_sender(session),
      m_hint(makeLabel(TextRole::Muted, {}, this))
{
    m_together->setObjectName(u"together"_s);
    m_together->setAccessibleName(m_together->text());
    m_together->setToolTip(tr("Submit these requests as a set, which approvers review in one step. "
                              "No change is written until all are approved"));
    m_together->hide();
}

void RequestForm::nameSecret(const QString &heading, const api::SecretDetails &secret)
{
    const QString name = oneLine(secret.shownName());
    const QString fitting =
        QFontMetrics(fontOf(TextRole::Heading)).elidedText(name, Qt::ElideLeft, scaled(330));
    const bool isProduction = secret.environmentType == api::EnvironmentType::Prod;
    setHeading(heading.arg(fitting),
               isProduction ? Chip{tr("Production"), Tone::Production} : Chip());
    const api::Location &place = secret.location;
    // Elide long path segments, because a label can't wrap inside a word.
    QStringList folders = name.split(u'/');
    for (QString &folder : folders)
        folder = fontMetrics().elidedText(folder, Qt::ElideMiddle, scaled(480));
    setSubheading(
        Sentence()
            .addItem(tr("Store %1").arg(oneLine(place.clusterName.value_or(place.providerType))))
            .addItem(fitting == name ? QString() : folders.join(u'/'))
            .text);
}

void RequestForm::addReason()
{
    m_reason->setObjectName(u"justification"_s);
    m_reason->setTabChangesFocus(true);
    m_reason->setFixedHeight(fontMetrics().height() * 2 + spacing::two + spacing::half);
    m_reason->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    addField(u"/justification"_s, tr("Re&ason"), m_reason);
    addBesideLabel(
        *m_reason,
        {makeLabel(TextRole::Muted, tr("Your team may see this. Don't include secrets."), this)});
    m_hint->setObjectName(u"justificationHint"_s);
    m_hint->setWordWrap(true);
    form().addRow(m_hint);
    showReasonHint({});
    connect(m_reason, &QPlainTextEdit::textChanged, this, &RequestForm::noteEdit);
}

bool RequestForm::refusesReason(const std::vector<client::PatchValue> &values,
                                const QStringList &plainKeys)
{
    for (const client::PatchValue &each : values) {
        if (plainKeys.contains(each.keyName) &&
            checks::plainValueOf(each.value.view(), each.type.value_or(api::ValueType::String)))
            continue;
        if (const auto checked = checks::checkReason(reason(), each.value); !checked) {
            showFault(u"/justification"_s, checked.error().message);
            return true;
        }
    }
    return false;
}

void RequestForm::showReasonHint(const QString &hint)
{
    m_hint->setText(oneLine(hint));
    setFieldVisible(*m_hint, !hint.isEmpty());
    m_reason->setToolTip(hint.isEmpty() ? tr("Why you need this. Shown to approvers, in the audit "
                                             "trail and, for a change, to your team")
                                        : m_hint->text().toHtmlEscaped());
}

Banner *RequestForm::addNote(const QString &name)
{
    auto *note = new Banner(this);
    note->setObjectName(name);
    addBelowForm(*note);
    return note;
}

void RequestForm::showEffectIn(Banner &note, bool isProduction, const QString &summary,
                               const QStringList &sentences, const QString &details)
{
    Sentence effect;
    effect.add(summary, Emphasis::Bold);
    for (const QString &sentence : sentences) {
        if (!sentence.isEmpty())
            effect.add(effect.text.isEmpty() ? sentence : QString(u' ' + sentence));
    }
    if (effect.text.isEmpty())
        return note.hide();
    note.showMessage(isProduction ? Tone::Production : Tone::Info, effect, {}, details);
}

void RequestForm::showLockIn(Banner &note, const client::RequestDraft &secret,
                             const lock::Secrets &typed, const QString &ifLocked)
{
    const FoundLock found = m_sender.lockOf(secret);
    if (!found)
        return note.showMessage(Tone::Bad, found.error().message);
    if (const std::optional<lock::LockedSecret> &locked = *found)
        return note.showMessage(Tone::Info,
                                tr("This secret is locked. You will sign this request for %1, and "
                                   "the server cannot read its values. %2")
                                    .arg(oneLine(lock::placeText(locked->secret)), ifLocked)
                                    .trimmed());
    const QString notice = plainNotice(lock::typedLocationOf(secret), typed);
    if (notice.isEmpty())
        return note.hide();
    note.showMessage(Tone::Warning, notice);
}

bool RequestForm::waitsForLocks(const std::vector<client::RequestDraft> &secrets,
                                const std::function<void()> &again)
{
    if (!m_sender.mustAskForLocks(secrets))
        return false;
    m_isEdited = false;
    QObject *context = call().start();
    m_sender.askForLocks(
        secrets, context,
        call().ending<void>([this, again](const client::ApiResult<void> &response) {
            showLocks();
            if (!response)
                showRefusal(response.error());
            else if (!refusesEditedForm())
                again();
        }));
    return true;
}

bool RequestForm::refusesEditedForm()
{
    if (m_isEdited)
        showProblem(tr("The request was not sent because the form changed. Submit it again."));
    return m_isEdited;
}

void RequestForm::confirmChanges(std::vector<PlannedChange> changes, const QStringList &doubts,
                                 const std::function<void()> &agreed)
{
    std::erase_if(changes, [](const PlannedChange &each) {
        const bool namesValueKey = each.draft.targetKeys == QStringList{api::valueKey.toString()};
        return !each.isKeyImplied && !each.isImport &&
               (namesValueKey || !api::factsOf(each.draft.targetProviderType).impliesValueKey);
    });
    m_isEdited = false;
    if (changes.empty())
        return askAboutDoubts(doubts, agreed);
    // An import needs a preview of its own, so there can be more changes than one call takes.
    const auto end =
        changes.begin() + std::min<std::ptrdiff_t>(std::ssize(changes), api::maxSetSize);
    const std::vector<PlannedChange> now(changes.begin(), end);
    changes.erase(changes.begin(), end);
    // Fetch fresh previews, because the form's own may be missing, outdated or for another secret.
    std::vector<api::PlacedDraft> asked;
    for (const PlannedChange &change : now) {
        asked.push_back(change.draft);
        // Omit the implied key, because the server doesn't report malformed JSON if the key is
        // “value”.
        if (change.isKeyImplied)
            asked.back().targetKeys.clear();
    }
    const auto take = [=, this](const client::ApiResult<RequestSender::Previews> &response) {
        if (!response)
            return showRefusal(response.error());
        if (refusesEditedForm())
            return;
        QStringList all = doubts;
        for (std::size_t at = 0; at < now.size(); ++at) {
            const std::optional<api::RequestPreview> &preview = (*response)[at];
            if (!checkPlannedChange(now[at], preview ? &*preview : nullptr, all))
                return;
        }
        confirmChanges(changes, all, agreed);
    };
    QObject *context = call().start();
    m_sender.previewAll(asked, context, call().ending<RequestSender::Previews>(take));
}

void RequestForm::askAboutDoubts(const QStringList &doubts, const std::function<void()> &agreed)
{
    // Check for edits after the confirmation too, because locking the console wipes the values even
    // while the confirmation is open.
    const auto proceed = [this, agreed] {
        if (!refusesEditedForm())
            agreed();
    };
    confirmDoubts(doubts, this, proceed, [this] {
        for (KeyValueEditor *editor : findChildren<KeyValueEditor *>()) {
            if (editor->isEnabled() && editor->focusDoubtfulValue())
                return;
        }
    });
}

bool RequestForm::checkPlannedChange(const PlannedChange &change,
                                     const api::RequestPreview *preview, QStringList &doubts)
{
    const api::PlacedDraft &draft = change.draft;
    const QString name = oneLine(draft.targetSecretRef);
    if (change.isImport) {
        if (preview && !preview->outdatedKeys.isEmpty())
            doubts.prepend(tr("%1: %2 To keep a newer value, cancel and leave its key out.")
                               .arg(name, oneLine(api::withLocalTimes(preview->outdatedText))));
        return true;
    }
    if (change.isKeyImplied) {
        const bool isPlain =
            impliesPlainValue(draft.targetProviderType, preview ? *preview : api::RequestPreview());
        if (!isPlain)
            showProblem(tr("%1 does not hold a single value. Enter the name of the key to change.")
                            .arg(name));
        return isPlain;
    }
    if (preview) {
        if (const auto warning = api::findWarning(*preview, u"creates_json"))
            doubts.append(u"%1: %2"_s.arg(name, oneLine(*warning)));
    } else if (draft.targetKeys.size() > draft.removedKeys.size()) {
        doubts.append(tr("%1: If the parameter doesn't exist yet, this creates a JSON object. For "
                         "a single value, use the key “value”.")
                          .arg(name));
    }
    return true;
}

QString RequestForm::whyNoSet(const std::vector<client::RequestDraft> &secrets, bool asksOthers,
                              bool sharesEnvironment) const
{
    const auto because = [](const QString &cause) {
        return tr("These secrets can't be decided together, because %1.").arg(cause);
    };
    if (std::cmp_greater(secrets.size(), api::maxSetSize))
        return because(tr("a set can have at most %1").arg(api::maxSetSize));
    for (const client::RequestDraft &draft : secrets) {
        const client::RequestDraft &first = secrets.front();
        if (draft.targetProviderType != first.targetProviderType ||
            draft.clusterName != first.clusterName)
            return because(tr("they are in different stores"));
        if (!sharesEnvironment || draft.project != first.project ||
            draft.environment != first.environment)
            return because(tr("they are in different environments"));
        if (const FoundLock found = m_sender.lockOf(draft); !found || *found)
            return because(tr("%1 is locked").arg(oneLine(draft.targetSecretRef)));
        if (api::factsOf(draft.targetProviderType).createsDatabaseUsers)
            return because(tr("a set can't create database users"));
    }
    return asksOthers ? because(tr("someone else will enter a value")) : QString();
}

void RequestForm::submitSet(
    const client::SetDraft &set,
    const std::function<void(const std::vector<api::AccessRequest> &)> &created)
{
    using Members = client::Page<api::AccessRequest>;
    QStringList secrets;
    for (const client::SetMemberDraft &member : set.members)
        secrets.append(oneLine(member.draft.targetSecretRef));
    const auto take = [this, secrets, created](const client::ApiResult<Members> &response) {
        if (response)
            created(response->items);
        else
            showSetRefusal(response.error(), secrets);
    };
    QObject *context = call().start();
    m_sender.sendSet(set, key().text(), context, call().ending<Members>(take));
}

void RequestForm::showSetRefusal(const client::ApiError &error, const QStringList &secrets)
{
    const std::optional<std::size_t> index = client::refusedMemberOf(error);
    if (!index || std::cmp_greater_equal(*index, secrets.size()))
        return fail(error);
    const client::ApiError own = withUnifiedKeyPointers(withoutMemberPointers(error));
    // All members share the reason, so its errors belong to that field.
    if (std::ranges::contains(own.error.details, u"/justification"_s, &core::ErrorDetail::pointer))
        return fail(own);
    showMemberProblem(*index, problemText(own));
    showProblem(tr("Nothing was submitted. %1: %2")
                    .arg(secrets[static_cast<qsizetype>(*index)], problemText(own)));
}

} // namespace sb::console

#include "moc_request_form.cpp"
