#include "console/requests/submit/request_form.h"

#include "console/locks/plain_question.h"
#include "console/requests/fields/value_question.h"
#include "console/requests/submit/draft_preview.h"
#include "console/style/text_style.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_text.h"
#include "shared/api/request_warnings.h"
#include "shared/checks/reason_check.h"
#include "shared/client/call_series.h"

namespace sb::console {

using namespace Qt::StringLiterals;

RequestForm::RequestForm(Session &session, const QString &title, const QString &sendText,
                         QWidget *parent)
    : FormDialog(title, sendText, Enter::DoesNothing, parent), m_sender(session),
      m_set(session, m_sender, call()), m_hint(makeLabel(TextRole::Muted, {}, this))
{}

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
        {makeLabel(TextRole::Muted, tr("Visible to approvers. Don't include secrets."), this)});
    m_hint->setObjectName(u"justificationHint"_s);
    m_hint->setWordWrap(true);
    form().addRow(m_hint);
    showReasonHint({});
    connect(m_reason, &QPlainTextEdit::textChanged, this, &RequestForm::noteEdit);
}

bool RequestForm::refusesReason(const std::vector<client::PatchValue> &values)
{
    for (const client::PatchValue &each : values) {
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
    m_reason->setToolTip(hint.isEmpty()
                             ? tr("Why you need this. Shown to approvers and in the audit trail")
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
    // Check for edits after the confirmation too, because locking the console wipes the values even
    // while the confirmation is open.
    if (changes.empty())
        return confirmDoubts(doubts, this, [this, agreed] {
            if (!refusesEditedForm())
                agreed();
        });
    const PlannedChange change = changes.front();
    changes.erase(changes.begin());
    // Fetch a fresh preview, because the form's own may be missing, outdated or for another secret.
    api::PlacedDraft asked = change.draft;
    // Omit the implied key, because the server doesn't report malformed JSON if the key is “value”.
    if (change.isKeyImplied)
        asked.targetKeys.clear();
    const auto take = [=, this](const client::ApiResult<api::RequestPreview> &response) {
        // After any error that isn't handled here, continue without a preview, because a user may
        // request a secret that they can't list.
        if (!response && (client::endsSeries(response.error()) || response.error().isTransient()))
            return showRefusal(response.error());
        if (refusesEditedForm())
            return;
        if (QStringList all = doubts;
            checkPlannedChange(change, response ? &*response : nullptr, all))
            confirmChanges(changes, all, agreed);
    };
    QObject *context = call().start();
    m_sender.preview(asked, context, call().ending<api::RequestPreview>(take));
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
            showProblem(tr("%1 does not hold a plain value. Enter the name of the key to change.")
                            .arg(name));
        return isPlain;
    }
    if (preview) {
        if (const auto warning = api::findWarning(*preview, u"creates_json"))
            doubts.append(u"%1: %2"_s.arg(name, oneLine(*warning)));
    } else if (draft.targetKeys.size() > draft.removedKeys.size()) {
        doubts.append(tr("%1: If the parameter doesn't exist yet, this creates a JSON object. For "
                         "a plain value, use the key “value”.")
                          .arg(name));
    }
    return true;
}

void RequestForm::submitSet(
    std::vector<SetSubmission::Member> members,
    const std::function<void(const std::vector<api::AccessRequest> &)> &created)
{
    m_set.start(std::move(members), [this, created](const std::vector<api::AccessRequest> &requests,
                                                    const QString &problem) {
        if (problem.isEmpty())
            created(requests);
        else
            showProblem(problem);
    });
}

} // namespace sb::console

#include "moc_request_form.cpp"
