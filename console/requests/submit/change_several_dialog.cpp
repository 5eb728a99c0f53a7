#include "console/requests/submit/change_several_dialog.h"

#include "console/locks/plain_question.h"
#include "console/requests/fields/secret_list.h"
#include "console/requests/fields/value_question.h"
#include "console/requests/submit/draft_preview.h"
#include "console/requests/text/decision_text.h"
#include "console/requests/text/request_words.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/texts/key_text.h"
#include "console/widgets/text_block.h"
#include "shared/api/later_text.h"
#include "shared/api/placed_draft.h"
#include "shared/api/request_text.h"
#include "shared/client/call_series.h"
#include "shared/model/permission.h"

#include <algorithm>
#include <map>
#include <utility>

#include <QPushButton>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

QStringList keysWithValue(const KeyValueEditor &editor)
{
    const QStringList empty = editor.keysWithoutValue();
    QStringList keys = editor.keys();
    keys.removeIf([&](const QString &name) { return empty.contains(name); });
    keys.removeDuplicates();
    return keys;
}

/// Returns the editor's values, without the keys that the user left empty.
core::Result<std::vector<client::PatchValue>> enteredValuesOf(const KeyValueEditor &editor)
{
    auto values = editor.values();
    const QStringList keys = keysWithValue(editor);
    if (values)
        std::erase_if(*values, [&](const client::PatchValue &value) {
            return !keys.contains(value.keyName);
        });
    return values;
}

void showEntryResult(QLabel &label, const QString &text, const QString &tone)
{
    label.setText(text);
    setTone(label, tone);
    label.setVisible(!text.isEmpty());
}

/// `whyNot` is the reason why the changes can't form a set, if there is one.
QString groupingText(bool isTogether, qsizetype count, const QString &whyNot)
{
    if (!whyNot.isEmpty())
        return (isTogether ? ChangeSeveralDialog::tr("%1 Deselect “Decide together” to continue.")
                           : ChangeSeveralDialog::tr("%1 Each will get its own request."))
            .arg(whyNot);
    return isTogether
               ? ChangeSeveralDialog::tr(
                     "Nothing will be written until all %1 changes are approved.")
                     .arg(count)
               : ChangeSeveralDialog::tr("A separate request will be created for each secret.");
}

} // namespace

ChangeSeveralDialog::ChangeSeveralDialog(Session &session, std::vector<SecretToChange> secrets,
                                         const QString &reason, QWidget *parent)
    : RequestForm(session, tr("Change secrets"), tr("Request &change"), parent), m_session(session),
      m_effect(addNote(u"effect"_s))
{
    setObjectName(u"changeSeveralDialog"_s);
    QString hint = tr("Keys left empty will not change. Credentials issued by another system will "
                      "stop working if you replace them with random values.");
    if (std::cmp_greater(secrets.size(), api::maxSetSize)) {
        hint += tr(" This form only includes the first %1 of %2 secrets.")
                    .arg(api::maxSetSize)
                    .arg(secrets.size());
        secrets.resize(api::maxSetSize);
    }
    setSubheading(hint);
    addReason();
    reasonField().setPlainText(reason);
    addToFooter(togetherBox());
    connect(&togetherBox(), &QCheckBox::toggled, this, [this] {
        m_prefersSet = false;
        showEffect();
    });
    for (const SecretToChange &secret : secrets)
        addEntry(secret);
    column().addStretch(1);
    showEffect();
    reasonField().setFocus();
    m_previewPause.setSingleShot(true);
    m_previewPause.callOnTimeout(this, &ChangeSeveralDialog::fetchPreviews);
    m_keysPause.setSingleShot(true);
    m_keysPause.callOnTimeout(this, [this] {
        for (Entry &entry : m_entries)
            entry.needsPreview = entry.needsPreview || entry.awaitsKeys;
        fetchPreviews();
    });
    fetchPreviews();
}

void ChangeSeveralDialog::addEntry(const SecretToChange &secret)
{
    auto *section = new QWidget(this);
    section->setObjectName(u"secret-"_s + secret.name);
    const QString name = oneLine(secret.name);
    Entry entry{.draft = secret.draft,
                .tick = new QCheckBox(section),
                .values = new KeyValueEditor(section),
                .effect = makeLabel(TextRole::Muted, {}, section),
                .lockNote = new Banner(section),
                .warnings = new Banner(section),
                .plainNote = new Banner(section),
                .result = makeLabel(TextRole::Body, {}, section)};
    entry.tick->setObjectName(u"tick"_s);
    entry.tick->setAccessibleName(name);
    entry.tick->setToolTip(tr("Deselect to skip this secret"));
    entry.tick->setChecked(true);
    auto *title = new TextBlock(tr("Secret"), section);
    title->setFont(fontOf(TextRole::Mono));
    title->setIsName(true);
    title->setSentence(secret.name);
    entry.values->setAccessibleName(tr("New values for %1").arg(name));
    entry.values->setKeys(std::exchange(entry.draft.targetKeys, {}));
    entry.values->setGenerated(std::exchange(entry.draft.generatedValues, {}));
    entry.values->setRemoved(std::exchange(entry.draft.removedKeys, {}));
    entry.values->shorten();
    entry.values->implyValueKey(impliesPlainValue(entry.draft.targetProviderType, {}));
    entry.effect->setObjectName(u"ownEffect"_s);
    entry.lockNote->setObjectName(u"lock"_s);
    entry.warnings->setObjectName(u"keyWarnings"_s);
    entry.plainNote->setObjectName(u"plainKeys"_s);
    entry.result->setObjectName(u"result"_s);
    auto *grid = new QGridLayout(section);
    grid->setContentsMargins(0, spacing::one, 0, 0);
    grid->setVerticalSpacing(spacing::half);
    grid->setColumnStretch(1, 1);
    grid->addWidget(entry.tick, 0, 0, Qt::AlignTop);
    grid->addWidget(title, 0, 1);
    int line = 1;
    for (QWidget *part :
         std::initializer_list<QWidget *>{entry.lockNote, entry.values, entry.effect,
                                          entry.warnings, entry.plainNote, entry.result})
        grid->addWidget(part, line++, 0, 1, 2);
    for (QLabel *label : {entry.effect, entry.result}) {
        label->setWordWrap(true);
        label->hide();
    }
    column().addWidget(section);
    connect(entry.tick, &QCheckBox::toggled, entry.values, &QWidget::setEnabled);
    connect(entry.tick, &QCheckBox::toggled, this, &ChangeSeveralDialog::showEffect);
    connect(entry.values, &KeyValueEditor::noticeRaised, this,
            [this](const QString &text) { showProblem(text); });
    connect(entry.values, &KeyValueEditor::edited, this, [this, at = m_entries.size()] {
        m_entries[at].needsPreview = true;
        noteEdit();
        showEffect();
        m_previewPause.start(std::chrono::milliseconds(300));
    });
    showLockIn(*entry.lockNote, entry.draft);
    m_entries.push_back(std::move(entry));
}

std::vector<client::RequestDraft> ChangeSeveralDialog::wantedSecrets() const
{
    std::vector<client::RequestDraft> secrets;
    for (const Entry &entry : m_entries) {
        if (entry.isWanted())
            secrets.push_back(entry.draft);
    }
    return secrets;
}

void ChangeSeveralDialog::preferSet()
{
    m_prefersSet = true;
    showEffect();
}

QString ChangeSeveralDialog::whyNotTogether() const
{
    return whyNoSet(wantedSecrets(), std::ranges::any_of(m_entries, [](const Entry &entry) {
                        return entry.isWanted() && !entry.values->asked().isEmpty();
                    }));
}

QString ChangeSeveralDialog::offerTogether()
{
    // Keep the box visible once it's checked, because only the user may turn a set into separate
    // requests. Hide it after a partial success, because the remaining secrets can't form a set
    // with requests that already exist.
    const bool areSeveral =
        wantedSecrets().size() > 1 && std::ranges::none_of(m_entries, &Entry::isCreated);
    QString whyNot = areSeveral ? whyNotTogether() : QString();
    togetherBox().setVisible(areSeveral && (togetherBox().isChecked() || whyNot.isEmpty()));
    if (m_prefersSet && !togetherBox().isHidden())
        togetherBox().setChecked(true);
    return whyNot;
}

void ChangeSeveralDialog::showEffect()
{
    // Any more rules would make the note cover the form.
    constexpr qsizetype maxSharedRules = 3;
    std::map<QString, QStringList> namesByRule;
    qsizetype count = 0;
    bool isProduction = false;
    for (const Entry &entry : m_entries) {
        if (!entry.isWanted())
            continue;
        namesByRule[entry.rule].append(entry.tick->accessibleName());
        isProduction = isProduction || entry.isProduction;
        ++count;
    }
    sendButton().setText(count > 1 ? tr("Request %1 &changes").arg(count) : tr("Request &change"));
    QStringList shared;
    const QString whyNot = offerTogether();
    QStringList lines{groupingText(isTogether(), count, whyNot)};
    if (!m_entries.empty() && m_entries.front().draft.notBefore)
        lines.append(
            tr("Not before %1").arg(api::notBeforeText(m_entries.front().draft, currentTime())));
    for (const auto &[rule, names] : namesByRule) {
        if (rule.isEmpty() || shared.size() == maxSharedRules || (names.size() == 1 && count > 1))
            continue;
        shared.append(rule);
        const QString which =
            names.size() == count ? tr("all %1").arg(count) : someSecretsText(names);
        lines.append(count == 1 ? rule : tr("For %1: %2").arg(which, rule));
    }
    m_effect->showMessage(isProduction ? Tone::Production : Tone::Info, lines.join(u'\n'));
    for (const Entry &entry : m_entries) {
        const QStringList keys = keysWithValue(*entry.values);
        const QStringList own{keys.isEmpty() ? QString()
                                             : tr("Changes %1.").arg(keys.join(u", "_s)),
                              shared.contains(entry.rule) ? QString() : entry.rule};
        showEntryResult(*entry.effect,
                        entry.isWanted() ? oneLine(own.join(u' ').trimmed()) : QString(), {});
    }
}

void ChangeSeveralDialog::fetchPreviews()
{
    if (m_preview.isRunning() || !m_session.isSignedIn() ||
        !m_session.may(model::permissions::secretList))
        return;
    std::vector<Entry *> entries;
    std::vector<api::PlacedDraft> drafts;
    for (Entry &entry : m_entries) {
        if (!std::exchange(entry.needsPreview, false) || entry.isCreated)
            continue;
        entries.push_back(&entry);
        drafts.push_back(placedDraftOf(entry.draft, api::RequestType::Patch,
                                       keysWithValue(*entry.values), entry.values->removed()));
    }
    if (entries.empty())
        return;
    const auto take = [this, entries](const client::ApiResult<RequestSender::Previews> &response) {
        // Ignore errors. The form works without previews, and any problem with a request is
        // reported on submission.
        const auto previews = response.value_or(RequestSender::Previews(entries.size()));
        for (std::size_t at = 0; at < entries.size(); ++at)
            showPreview(*entries[at], previews[at].value_or(api::RequestPreview()));
        showEffect();
        if (!m_keysPause.isActive() && std::ranges::any_of(m_entries, &Entry::awaitsKeys))
            m_keysPause.start(keysPause);
        fetchPreviews();
    };
    QObject *context = m_preview.start();
    requestSender().previewAll(drafts, context, m_preview.ending<RequestSender::Previews>(take));
}

void ChangeSeveralDialog::showPreview(Entry &entry, const api::RequestPreview &preview)
{
    if (preview.keyChanges.knownAt)
        entry.values->offerKeys(knownKeysOf(preview));
    entry.values->implyValueKey(impliesPlainValue(entry.draft.targetProviderType, preview));
    showLockIn(*entry.lockNote, entry.draft);
    entry.isProduction = preview.isProduction;
    const QStringList rule{preview.isProduction ? tr("Production.") : QString(),
                           api::withLocalTimes(preview.approvalText), preview.justificationHint};
    entry.rule = oneLine(rule.join(u' ').simplified());
    showPreviewWarnings(*entry.warnings, preview);
    showPlainKeys(*entry.plainNote, preview);
    entry.plainKeys = preview.plainKeys;
    entry.tick->setAccessibleDescription(previewWarnings(preview).join(u'\n'));
    entry.awaitsKeys = preview.keyChanges.isRefreshing;
}

void ChangeSeveralDialog::showLocks()
{
    for (const Entry &entry : m_entries)
        showLockIn(*entry.lockNote, entry.draft);
}

RequestContent ChangeSeveralDialog::contentOf(const Entry &entry, lock::Secrets &unconfirmed)
{
    const auto refuse = [&entry](const QString &why) {
        showEntryResult(*entry.result, why, u"bad"_s);
        return RequestContent();
    };
    auto values = enteredValuesOf(*entry.values);
    if (!values)
        return refuse(values.error().message);
    if (values->empty())
        return refuse(tr("Enter a new value, or deselect this secret."));
    const auto open = requestSender().unconfirmedOf({entry.draft});
    if (!open)
        return refuse(open.error().message);
    if (lock::carriesValue(*values))
        unconfirmed.append_range(*open);
    showEntryResult(*entry.result, {}, {});
    return {.values = std::make_shared<std::vector<client::PatchValue>>(std::move(*values))};
}

void ChangeSeveralDialog::send()
{
    noteWhetherTogether();
    std::vector<PlannedChange> changes;
    QStringList doubts;
    for (const Entry &entry : m_entries) {
        if (!entry.isWanted())
            continue;
        const auto values = enteredValuesOf(*entry.values);
        // sendConfirmed() will reject this input, so don't ask for confirmation first.
        if (!values || values->empty())
            return sendConfirmed();
        if (refusesReason(*values, entry.plainKeys))
            return;
        changes.push_back({placedDraftOf(entry.draft, api::RequestType::Patch,
                                         keysWithValue(*entry.values), entry.values->removed()),
                           entry.values->usesImpliedKey()});
        for (const QString &problem : valueProblems(*values))
            doubts.append(u"%1, %2"_s.arg(entry.tick->accessibleName(), problem));
    }
    confirmChanges(changes, doubts, [this] { sendConfirmed(); });
}

void ChangeSeveralDialog::sendConfirmed()
{
    if (waitsForLocks(wantedSecrets(), [this] { sendConfirmed(); }))
        return;
    Contents contents;
    lock::Secrets unconfirmed;
    QStringList faulty;
    for (const Entry &entry : m_entries) {
        contents.push_back(entry.isWanted() ? contentOf(entry, unconfirmed) : RequestContent());
        if (entry.isWanted() && !contents.back().values)
            faulty.append(entry.tick->accessibleName());
    }
    if (!faulty.isEmpty())
        return showProblem(tr("Nothing was sent. Check %1.").arg(someSecretsText(faulty)));
    if (std::ranges::none_of(m_entries, &Entry::isWanted))
        return showProblem(tr("Select at least one secret."));
    // These secrets came from the server's list instead of being typed, so the user must confirm
    // them.
    if (!unconfirmed.empty())
        return confirmPlain(unconfirmed, this, [this, unconfirmed] {
            requestSender().noteIntended(unconfirmed);
            sendConfirmed();
        });
    if (wantsSet())
        return sendAsSet(contents);
    for (const Entry &entry : m_entries) {
        if (entry.isWanted())
            showEntryResult(*entry.result, tr("Not sent yet."), {});
    }
    sendFrom(0, contents, reason());
}

void ChangeSeveralDialog::sendAsSet(const Contents &contents)
{
    if (const QString whyNot = whyNotTogether(); !whyNot.isEmpty())
        return showProblem(tr("Nothing was submitted. %1").arg(whyNot));
    client::SetDraft set;
    m_members.clear();
    for (std::size_t at = 0; at < contents.size(); ++at) {
        if (!contents[at].values)
            continue;
        m_members.push_back(at);
        set.members.push_back(setMemberOf(m_entries[at].draft, contents[at]));
        set.members.back().draft.justification = reason();
    }
    submitSet(set, [this](const std::vector<api::AccessRequest> &created) {
        m_created = created;
        for (Entry &entry : m_entries)
            entry.isCreated = true;
        endAttempt();
    });
}

void ChangeSeveralDialog::showMemberProblem(std::size_t index, const QString &text)
{
    const Entry &entry = m_entries[m_members.at(index)];
    showEntryResult(*entry.result, text, u"bad"_s);
    entry.tick->setFocus();
}

void ChangeSeveralDialog::sendFrom(std::size_t at, const Contents &contents, const QString &reason)
{
    while (at < contents.size() && !contents[at].values)
        ++at;
    if (at == contents.size())
        return endAttempt();
    client::RequestDraft draft = m_entries[at].draft;
    draft.justification = reason;
    const auto take = [this, at, contents,
                       reason](const client::ApiResult<api::AccessRequest> &response) {
        Entry &entry = m_entries[at];
        showEntryResult(*entry.result, submissionResult(response),
                        response && !hasFailed(*response) ? u"good"_s : u"bad"_s);
        if (response) {
            entry.isCreated = true;
            entry.values->wipe();
            entry.values->hide();
            entry.tick->setEnabled(false);
            m_created.push_back(*response);
        } else {
            entry.key.follow(response.error());
        }
        const bool isOver = !response && client::endsSeries(response.error());
        sendFrom(isOver ? contents.size() : at + 1, contents, reason);
    };
    QObject *context = call().start();
    requestSender().send(draft, contents[at], m_entries[at].key.text(), context,
                         call().ending<api::AccessRequest>(take));
}

void ChangeSeveralDialog::endAttempt()
{
    showEffect();
    if (const auto created = std::exchange(m_created, {}); !created.empty())
        Q_EMIT noticeRaised(
            {.text = noticeOfSubmissions(created),
             .tone = std::ranges::any_of(created, hasFailed) ? Tone::Bad : Tone::Info});
    QStringList missing;
    for (const Entry &entry : m_entries) {
        if (entry.isWanted())
            missing.append(entry.tick->accessibleName());
    }
    if (!missing.isEmpty())
        return showProblem(
            tr("Some requests were not created. Check the list for the status of %1.")
                .arg(someSecretsText(missing)));
    for (const Entry &entry : m_entries)
        entry.values->wipe();
    accept();
}

void ChangeSeveralDialog::reject()
{
    // Closing during the call would hide which requests were created, and an order wouldn't be
    // saved.
    if (!asksToWait())
        RequestForm::reject();
}

} // namespace sb::console

#include "moc_change_several_dialog.cpp"
