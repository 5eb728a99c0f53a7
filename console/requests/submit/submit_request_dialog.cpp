#include "console/requests/submit/submit_request_dialog.h"

#include "console/locks/plain_question.h"
#include "console/requests/fields/value_question.h"
#include "console/requests/submit/saved_draft.h"
#include "console/requests/text/request_words.h"
#include "console/requests/text/set_text.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "console/texts/key_text.h"
#include "shared/api/later_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_text.h"
#include "shared/api/store_rules.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;

using client::ApiResult;
using client::RequestDraft;

namespace {

/// A radio button whose mnemonic doesn't take the focus from the field that the user is typing in.
class KindButton final : public QRadioButton
{
public:
    using QRadioButton::QRadioButton;

protected:
    bool event(QEvent *event) override
    {
        if (event->type() != QEvent::Shortcut)
            return QRadioButton::event(event);
        click();
        return true;
    }
};

} // namespace

SubmitRequestDialog::SubmitRequestDialog(Session &session, ProfileStore &store, QWidget *parent)
    : RequestForm(session, tr("Create request"), tr("Request &change"), parent), m_store(store),
      m_draftView(u"submit/draft/"_s + core::toText(session.user().id)),
      m_secret(session, requestSender(), this), m_preview(session, requestSender()),
      m_patch(new KindButton(tr("Chan&ge values"), this)),
      m_read(new KindButton(tr("Rea&d values"), this))
{
    setObjectName(u"submitRequestDialog"_s);
    addSecretFields();
    addKeys();
    addReason();
    addField(u"/access_seconds"_s, tr("Acce&ss"), m_access);
    addFolds();
    addNotes();
    followFields();
    openChoice();
    m_patch->setChecked(true);
    restoreDraft();
    m_secret.picker().setFocus();
}

SubmitRequestDialog::~SubmitRequestDialog()
{
    const bool isUnused = m_isGiven && reason().isEmpty() &&
                          (m_named || m_values->keys().isEmpty()) && m_several->isEmpty();
    if (!m_isSent && !isUnused && !m_corrected)
        keepDraft();
}

void SubmitRequestDialog::addSecretFields()
{
    QFormLayout &rest = form();
    continueIn(*makeFormLayout());
    auto *fields = new QVBoxLayout(m_choiceFields);
    fields->setContentsMargins(0, 0, 0, 0);
    fields->setSpacing(spacing::half);
    fields->addWidget(m_several);
    fields->addLayout(&form());
    fields->addWidget(&m_secret.placeText());
    fields->addWidget(&togetherBox());
    column().insertWidget(1, m_choiceFields);
    m_patch->setToolTip(tr("An agent will write the values after approval"));
    m_read->setToolTip(tr("You can reveal the values after approval"));
    addField(u"/target_secret_ref"_s, tr("Secre&t"), &m_secret.picker());
    addBesideLabel(m_secret.picker(), {m_patch, m_read});
    continueIn(rest);
    m_another = linkWithMnemonic({.name = u"anotherSecret"_s,
                                  .text = tr("Add a&nother secret"),
                                  .run = [this] { addAnotherSecret(); },
                                  .what = tr("Add this secret to a list. Each secret gets its own "
                                             "request, and you can have them decided together")},
                                 this);
    addToFooter(*m_another);
}

void SubmitRequestDialog::addKeys()
{
    auto *cards = new QVBoxLayout(m_keys);
    cards->setContentsMargins(0, 0, 0, 0);
    cards->addWidget(m_values);
    cards->addWidget(m_ticks);
    addField(u"/key_values"_s, tr("Keys"), m_keys);
    m_envLinks = {linkWithMnemonic({.name = u"pasteEnv"_s,
                                    .text = tr("Paste .&env"),
                                    .run = [this] { m_values->pasteEnv(); },
                                    .what = tr("Add all KEY=value lines from the clipboard")},
                                   this),
                  linkWithMnemonic({.name = u"loadEnv"_s,
                                    .text = tr("Load .env…"),
                                    .run = [this] { m_values->loadEnv(); },
                                    .what = tr("Add all KEY=value lines from a file")},
                                   this)};
    addBesideLabel(*m_keys, m_envLinks);
    m_whole->setObjectName(u"wholeValue"_s);
    m_whole->setText(tr("Replace the w&hole secret with the contents of the “value” key"));
    m_whole->setToolTip(
        tr("Use this for a key file in AWS. All other keys in the secret will be removed"));
    addField(u"/target_provider_config/wholeValue"_s, {}, m_whole);
}

void SubmitRequestDialog::addFolds()
{
    m_times = &fold(tr("Set when the values are written and when they are due for rotation"),
                    tr("Schedule and due date"));
    m_times->button().setObjectName(u"times"_s);
    addField(u"/not_before"_s, tr("Not &before"), m_later);
    m_due->setObjectName(u"due"_s);
    m_due->setPlaceholderText(tr("Optional. When the new values expire (YYYY-MM-DD)"));
    m_due->setToolTip(tr("The secret will be due for rotation on this date. Leave empty to keep "
                         "its current due date or rotation schedule"));
    addField(u"/due_at"_s, tr("Next d&ue"), m_due);
    m_advanced = &fold(tr("Show provider, mount and store"));
    for (const PlaceFields::Row &row : m_secret.place().rows())
        addField(row.pointer, row.label, row.field);
}

void SubmitRequestDialog::addNotes()
{
    m_lock = addNote(u"lock"_s);
    m_warnings = addNote(u"keyWarnings"_s);
    m_plainNote = addNote(u"plainKeys"_s);
    addBelowForm(m_values->clipboardNote());
    setTone(*m_keyCheck, u"muted"_s);
    addBelowForm(*m_keyCheck);
    m_keyCheck->hide();
    m_effect = addNote(u"effect"_s);
}

void SubmitRequestDialog::followFields()
{
    // One user action can change several fields, so combine the updates with a timer.
    auto *settled = new QTimer(this);
    settled->setSingleShot(true);
    settled->callOnTimeout(this, [this] {
        // Don't preview a half-typed path. It may name another secret, which an agent would then
        // read.
        m_preview.follow(m_secret.isBeingTyped() ? api::PlacedDraft() : draftToPreview());
        showPreview();
    });
    const auto follow = [this, settled] {
        showFields();
        settled->start();
    };
    const auto followKeys = [this, follow] {
        noteEdit();
        forgetFault(*m_keys);
        follow();
    };
    connect(m_patch, &QRadioButton::toggled, this, followKeys);
    connect(m_values, &KeyValueEditor::edited, this, followKeys);
    connect(m_ticks, &KeyTicks::edited, this, [this, followKeys] {
        if (m_read->isChecked())
            followKeys();
    });
    connect(m_whole, &QCheckBox::toggled, this, follow);
    connect(&togetherBox(), &QCheckBox::toggled, this, follow);
    connect(&m_later->input(), &QLineEdit::textChanged, this, follow);
    connect(m_due, &QLineEdit::textChanged, this, follow);
    connect(m_several, &SecretList::changed, this, follow);
    connect(&m_secret, &SecretChoice::changed, this, follow);
    connect(&m_secret, &SecretChoice::changed, this, &SubmitRequestDialog::showLocks,
            Qt::QueuedConnection);
    connect(&m_secret, &SecretChoice::nameRefused, this,
            [this](const QString &why) { showFault(u"/target_secret_ref"_s, why); });
    connect(&m_secret.picker(), &QLineEdit::textChanged, this, [this] {
        noteEdit();
        openChoice();
        // Clear the error explicitly, because choosing a secret from the list doesn't count as
        // typing.
        forgetFault(m_secret.picker());
    });
    connect(m_values, &KeyValueEditor::noticeRaised, this,
            [this](const QString &text) { showProblem(text); });
    connect(m_several, &SecretList::ended, this, &SubmitRequestDialog::endSeveral);
    connect(&m_preview, &DraftPreview::changed, this, &SubmitRequestDialog::showPreview);
}

void SubmitRequestDialog::openChoice()
{
    m_named.reset();
    m_choiceFields->show();
    setFieldVisible(*m_advanced, true);
    m_values->setHeight(KeyCard::Height::Fixed);
    m_ticks->setHeight(KeyCard::Height::Fixed);
}

void SubmitRequestDialog::showFields()
{
    const bool isForUser = isForDatabaseUser();
    m_patch->setEnabled(!isForUser);
    if (isForUser)
        m_read->setChecked(true);
    setFieldVisible(*m_keys, !isForUser);
    m_access->setDurationRequired(isForUser);
    const bool isPatch = m_patch->isChecked();
    for (QWidget *part : m_envLinks + QList<QWidget *>{m_values})
        part->setVisible(isPatch);
    setFieldVisible(*m_times, isPatch);
    m_ticks->setVisible(!isPatch);
    m_keys->setFocusProxy(isPatch ? static_cast<QWidget *>(m_values) : m_ticks);
    setFieldVisible(*m_whole, offersWholeValue());
    setFieldVisible(*m_access, !isPatch);
    const QString due = m_due->text().trimmed();
    m_times->setSummary(due.isEmpty() ? tr("· %1").arg(m_later->summary())
                                      : tr("· %1 · due on %2").arg(m_later->summary(), due));
    // Keep the box visible once it's checked, because only the user may turn a set into separate
    // requests. Hide it after a partial success, because the remaining secrets can't form a set
    // with requests that already exist.
    const bool areSeveral = allDrafts().size() > 1 && std::cmp_equal(m_several->missing().size(),
                                                                     m_several->secrets().size());
    const QString whyNot = areSeveral ? whyNotTogether() : QString();
    togetherBox().setVisible(areSeveral && (togetherBox().isChecked() || whyNot.isEmpty()));
    m_several->showHint(isTogether(), whyNot);
    const qsizetype count = m_several->missing().size() + (m_secret.path().isEmpty() ? 0 : 1);
    if (m_corrected)
        sendButton().setText(tr("Submit &correction"));
    else if (isPatch)
        sendButton().setText(count > 1 ? tr("Request %1 &changes").arg(count)
                                       : tr("Request &change"));
    else if (isForUser && count <= 1)
        sendButton().setText(tr("Re&quest database user"));
    else
        sendButton().setText(count > 1 ? tr("Re&quest to read %1 secrets").arg(count)
                                       : tr("Re&quest read"));
}

QString SubmitRequestDialog::whyNotTogether() const
{
    return whyNoSet(allDrafts(), m_patch->isChecked() && !m_values->asked().isEmpty(),
                    m_several->sharesEnvironment(m_secret.environment()));
}

void SubmitRequestDialog::showHeading(bool isProduction)
{
    if (m_named)
        return nameSecret(isForDatabaseUser()   ? tr("Database user for %1")
                          : m_read->isChecked() ? tr("Read %1")
                          : m_isRotation        ? tr("Rotate %1")
                                                : tr("Change %1"),
                          *m_named);
    setHeading(m_corrected ? tr("Correct your request") : tr("Create request"),
               isProduction ? Chip{tr("Production"), Tone::Production} : Chip());
    setSubheading({});
}

void SubmitRequestDialog::showPreview()
{
    const api::RequestPreview &preview = m_preview.latest();
    auto known = m_named ? knownKeysOf(preview, m_named->keys) : knownKeysOf(preview);
    // Replacing the whole value removes all other keys, so no row may show one as kept.
    if (isWholeValue())
        known.clear();
    m_values->offerKeys(known);
    m_values->implyValueKey(impliesPlainValue(draft().targetProviderType, preview));
    m_ticks->offerKeys(known);
    m_keyCheck->setSentence(keyCheckOf(preview));
    m_keyCheck->setVisible(!m_keyCheck->text().isEmpty() && !isForDatabaseUser());
    if (preview.isLocked)
        showLocks();
    showPreviewWarnings(*m_warnings, preview);
    showPlainKeys(*m_plainNote, preview);
    showReasonHint(preview.justificationHint);
    m_access->setLimit(preview.approvalText.isEmpty() ? std::nullopt
                                                      : std::optional(preview.maxAccessSeconds));
    // The preview only describes the request if no other secrets are listed, because they may have
    // different keys and rules.
    const bool isAlone = m_several->isEmpty();
    const bool isProduction = isAlone && preview.isProduction;
    showHeading(isProduction);
    const bool hasSummary = isAlone ? !m_secret.path().isEmpty() : m_read->isChecked();
    showEffectIn(
        *m_effect, isProduction, hasSummary ? summaryOfDraft(draftToPreview(), known) : QString(),
        {m_corrected
             ? tr("A new request will replace the original and will need its own approvals.")
             : QString(),
         m_correctsMember ? tr("It will stay in the set, whose other secrets keep their approvals.")
                          : QString(),
         m_endsLinks ? tr("Any links you have sent will stop working, so you'll need new ones.")
                     : QString(),
         isAlone ? oneLine(api::withLocalTimes(preview.approvalText)) : QString(),
         m_isRotation
             ? tr("“Random” does not update the password in the database or service it belongs to.")
             : QString()});
    const QStringList warnings = previewWarnings(preview);
    sendButton().setAccessibleDescription(warnings.isEmpty() ? sendButton().toolTip()
                                                             : warnings.join(u'\n'));
}

void SubmitRequestDialog::showLocks()
{
    if (m_secret.path().isEmpty())
        return m_lock->hide();
    showLockIn(*m_lock, draft(), m_secret.typedPath(),
               m_corrected && m_patch->isChecked() ? tr("You will need to enter each value again.")
                                                   : QString());
}

void SubmitRequestDialog::startEmpty()
{
    startWith({.type = api::RequestType::Patch, .targetProviderType = m_secret.place().provider()});
    m_secret.clear();
    m_secret.picker().setFocus();
}

void SubmitRequestDialog::startAt(const api::SecretDetails &secret,
                                  const api::AccessRequest &wanted, bool isRotation)
{
    startWith(wanted);
    m_named = secret;
    m_isRotation = isRotation;
    m_choiceFields->hide();
    setFieldVisible(*m_advanced, false);
    // Reserve space for the effect, and for a new key or a warning.
    reserveRoom(140);
    showPreview();
    if (secret.keys.empty())
        return;
    m_values->setHeight(KeyCard::Height::OfSomeRows);
    m_ticks->setHeight(KeyCard::Height::OfSomeRows);
}

void SubmitRequestDialog::startWith(const api::AccessRequest &earlier)
{
    m_isGiven = true;
    m_several->clear();
    togetherBox().setChecked(false);
    (earlier.isPatch() ? m_patch : m_read)->setChecked(true);
    m_secret.fill(earlier);
    reasonField().setPlainText(earlier.justification);
    m_ticks->setKeys(earlier.isPatch() ? QStringList() : earlier.targetKeys);
    m_access->setSeconds(earlier.accessSeconds);
    m_values->setKeys(earlier.isPatch() ? earlier.targetKeys : QStringList());
    m_values->setGenerated(earlier.generatedValues);
    m_values->setRemoved(earlier.removedKeys);
    m_whole->setChecked(api::isWholeValue(earlier.targetProviderConfig));
    // Don't copy the due date of an executed change, because the secret already has that date or a
    // newer one.
    m_due->setDate(earlier.status == api::RequestStatus::Executed ? std::nullopt : earlier.dueAt);
    QJsonObject asked;
    for (const api::AskedValue &value : earlier.askedValues) {
        // A correction keeps values that were already entered, so don't ask for those again.
        if (!value.enteredAt || !earlier.mayCorrect.value_or(false))
            asked.insert(value.keyName,
                         QJsonObject{{u"email"_s, value.email}, {u"note"_s, value.note}});
    }
    m_values->setAsked(asked);
    if (earlier.mayCorrect.value_or(false))
        makeCorrection(earlier);
    else
        m_later->setTime(api::waitsUntil(earlier, currentTime()));
    // Prefer a value field, because a value that is pasted into the reason is shown to approvers.
    if (!earlier.isPatch() || !(m_values->focusMissingValue() || m_values->focusFirstValue()))
        reasonField().setFocus();
}

void SubmitRequestDialog::makeCorrection(const api::AccessRequest &earlier)
{
    m_corrected = earlier.id;
    m_later->setTime(earlier.notBefore);
    // A signed request's values can't be reused, because they only decrypt with their own order.
    if (!earlier.isSigned())
        m_values->keepValues();
    m_another->hide();
    m_endsLinks = std::ranges::any_of(earlier.askedValues, [](const api::AskedValue &value) {
        return value.isByLink() && !value.enteredAt;
    });
    // A member of a set must keep its secret, type and scheduled time.
    m_correctsMember = isInSetOfChanges(earlier);
    m_choiceFields->setDisabled(m_correctsMember);
    m_later->setDisabled(m_correctsMember);
    for (QRadioButton *kind : {m_patch, m_read})
        kind->setHidden(m_correctsMember);
    setFieldVisible(*m_advanced, !m_correctsMember);
    showFields();
    showPreview();
    reasonField().moveCursor(QTextCursor::End);
}

void SubmitRequestDialog::keepDraft()
{
    const SavedDraft saved{.isPatch = m_patch->isChecked(),
                           .path = m_secret.picker().text(),
                           .place = m_secret.place().texts(),
                           .furtherSecrets = m_several->saved(),
                           .reason = reasonField().toPlainText(),
                           .keysToRead = m_ticks->keys(),
                           .accessSeconds = m_access->seconds().value_or(0),
                           .keys = m_values->keys(),
                           .generated = m_values->generated(),
                           .removed = m_values->removed(),
                           .asked = m_values->asked(),
                           .isWholeValue = m_whole->isChecked(),
                           .notBefore = m_later->input().text(),
                           .due = m_due->text(),
                           .isTogether = isTogether()};
    m_store.setLayout(m_draftView, saved.toBytes());
}

void SubmitRequestDialog::restoreDraft()
{
    const auto saved = SavedDraft::fromBytes(m_store.layout(m_draftView));
    if (!saved)
        return;
    (saved->isPatch ? m_patch : m_read)->setChecked(true);
    m_secret.restore(saved->path, saved->place);
    m_several->restore(saved->furtherSecrets);
    reasonField().setPlainText(saved->reason);
    m_ticks->setKeys(saved->keysToRead);
    m_access->setSeconds(saved->accessSeconds);
    m_values->setKeys(saved->keys);
    m_values->setGenerated(saved->generated);
    m_values->setRemoved(saved->removed);
    m_values->setAsked(saved->asked);
    m_whole->setChecked(saved->isWholeValue);
    m_later->input().setText(saved->notBefore);
    m_due->setText(saved->due);
    togetherBox().setChecked(saved->isTogether);
}

bool SubmitRequestDialog::isForDatabaseUser() const
{
    return api::factsOf(m_secret.draft().targetProviderType).createsDatabaseUsers;
}

QStringList SubmitRequestDialog::keysToRead() const
{
    return isForDatabaseUser() ? api::databaseUserKeys() : m_ticks->keys();
}

bool SubmitRequestDialog::offersWholeValue() const
{
    return m_patch->isChecked() && m_secret.draft().targetProviderType == api::typeWithWholeValues;
}

bool SubmitRequestDialog::isWholeValue() const
{
    return offersWholeValue() && m_whole->isChecked();
}

RequestDraft SubmitRequestDialog::draft() const
{
    RequestDraft draft = m_secret.draft();
    draft.justification = reason();
    draft.correctsId = m_corrected;
    if (!m_patch->isChecked())
        draft.accessSeconds = m_access->seconds();
    if (m_patch->isChecked())
        draft.dueAt = m_due->date();
    if (m_patch->isChecked() && m_later->time())
        draft.notBefore = *m_later->time();
    return draft;
}

std::vector<RequestDraft> SubmitRequestDialog::allDrafts() const
{
    const RequestDraft form = draft();
    std::vector<RequestDraft> all;
    for (const RequestDraft &secret : m_several->secrets())
        all.push_back(draftFor(secret, form));
    if (!form.targetSecretRef.isEmpty() && !std::ranges::contains(all, form))
        all.push_back(form);
    for (RequestDraft &each : all) {
        if (isWholeValue())
            each.targetProviderConfig.insert(api::wholeValueOption, true);
    }
    return all;
}

api::PlacedDraft SubmitRequestDialog::draftToPreview() const
{
    if (!m_patch->isChecked())
        return placedDraftOf(draft(), api::RequestType::Read, keysToRead());
    api::PlacedDraft wanted =
        placedDraftOf(draft(), api::RequestType::Patch, m_values->keys(), m_values->removed());
    if (isWholeValue())
        wanted.targetProviderConfig.insert(api::wholeValueOption, true);
    return wanted;
}

void SubmitRequestDialog::addAnotherSecret()
{
    if (call().isRunning() || m_secret.waitsForName([this] { addAnotherSecret(); }))
        return;
    if (m_secret.path().isEmpty())
        return showFault(u"/target_secret_ref"_s, tr("Enter the secret's path."));
    if (listSecret())
        m_secret.picker().setFocus();
}

bool SubmitRequestDialog::listSecret()
{
    if (m_secret.path().isEmpty())
        return true;
    QStringList place = m_secret.placeParts();
    if (const FoundLock found = requestSender().lockOf(draft()); found && *found)
        place.append(tr("Locked"));
    if (!m_several->add(draft(), place.join(u" · "_s), m_secret.environment())) {
        showFault(u"/target_secret_ref"_s,
                  tr("You can request up to %1 secrets at a time.").arg(api::maxSetSize));
        return false;
    }
    requestSender().noteIntended(m_secret.typedPath());
    m_secret.clear();
    makeRoom();
    return true;
}

void SubmitRequestDialog::send()
{
    if (m_secret.waitsForName([this] { sendButton().click(); }))
        return;
    const RequestDraft asked = draft();
    noteWhetherTogether();
    bool isComplete = true;
    // Mark all invalid fields at once, so that the user doesn't run into the errors one by one.
    const auto refuse = [this, &isComplete](const QString &pointer, const QString &what) {
        showFault(pointer, what);
        isComplete = false;
    };
    if (asked.targetSecretRef.isEmpty() && m_several->isEmpty())
        refuse(u"/target_secret_ref"_s, tr("Enter the secret's path."));
    const auto values = m_values->values();
    // The preview is for one secret, and the others may hide the same keys.
    const QStringList plainKeys =
        m_several->isEmpty() ? m_preview.latest().plainKeys : QStringList();
    if (m_patch->isChecked()) {
        if (!values && m_values->focusRefusedValue())
            return showProblem(values.error().message);
        if (!values)
            refuse(u"/key_values"_s, values.error().message);
        else if (refusesReason(*values, plainKeys))
            isComplete = false;
        if (!m_later->time())
            refuse(u"/not_before"_s, m_later->time().error().message);
        if (!m_due->problem().isEmpty())
            refuse(u"/due_at"_s, m_due->problem());
    }
    if (!isComplete)
        return;
    if (!m_patch->isChecked())
        return submit(asked, {.keys = keysToRead()});
    std::vector<PlannedChange> changes;
    const QStringList imported = m_values->importedKeys();
    for (const RequestDraft &each : allDrafts()) {
        if (!imported.isEmpty())
            changes.push_back({.draft = placedDraftOf(each, api::RequestType::Patch, imported),
                               .isImport = true});
        changes.push_back(
            {placedDraftOf(each, api::RequestType::Patch, m_values->keys(), m_values->removed()),
             m_values->usesImpliedKey()});
    }
    confirmChanges(changes, doubtsAbout(values.value(), allDrafts()),
                   [this, asked] { submitPatch(asked); });
}

void SubmitRequestDialog::submitPatch(const RequestDraft &asked)
{
    auto values = m_values->values();
    if (!values)
        return showFault(u"/key_values"_s, values.error().message);
    if (lock::carriesValue(*values) && !maySendValues(asked))
        return;
    submit(asked,
           {.values = std::make_shared<std::vector<client::PatchValue>>(std::move(*values))});
}

bool SubmitRequestDialog::maySendValues(const client::RequestDraft &asked)
{
    if (!m_several->isEmpty() && !listSecret())
        return false;
    requestSender().noteIntended(m_secret.typedPath());
    const auto all = m_several->isEmpty() ? std::vector{asked} : m_several->secrets();
    if (waitsForLocks(all, [this, asked] { submitPatch(asked); }))
        return false;
    const auto open = requestSender().unconfirmedOf(all);
    if (!open)
        showProblem(open.error().message);
    else if (!open->empty())
        confirmPlain(*open, this, [this, asked, secrets = *open] {
            requestSender().noteIntended(secrets);
            submitPatch(asked);
        });
    return open && open->empty();
}

void SubmitRequestDialog::submit(const RequestDraft &asked, const RequestContent &content)
{
    // Capture the form's current state for all secrets, even if the user keeps typing.
    const auto sendOne = [this, content, isWhole = isWholeValue()](
                             RequestDraft each, const QString &keyText, QObject *context,
                             const client::ResponseCallback<api::AccessRequest> &done) {
        if (isWhole)
            each.targetProviderConfig.insert(api::wholeValueOption, true);
        requestSender().send(each, content, keyText, context, done);
    };
    if (m_several->isEmpty()) {
        QObject *context = call().start();
        sendOne(asked, key().text(), context,
                call().ending<api::AccessRequest>(
                    [this](const auto &response) { takeResponse(response); }));
    } else if (listSecret()) {
        if (wantsSet())
            submitAsSet(content);
        else
            m_several->submitEach(draft(), sendOne);
    }
}

void SubmitRequestDialog::submitAsSet(const RequestContent &content)
{
    if (const QString whyNot = whyNotTogether(); !whyNot.isEmpty())
        return showProblem(tr("Nothing was submitted. %1").arg(whyNot));
    client::SetDraft set{.type = content.values ? client::SetType::Patch : client::SetType::Read};
    for (const RequestDraft &each : allDrafts())
        set.members.push_back(setMemberOf(each, content));
    submitSet(set, [this](const std::vector<api::AccessRequest> &created) {
        Q_EMIT submittedSeveral(created);
        endAsSent();
    });
}

void SubmitRequestDialog::takeResponse(const ApiResult<api::AccessRequest> &response)
{
    if (response) {
        Q_EMIT submitted(*response);
        return endAsSent();
    }
    // Show the fields for the secret, so that the user can see the one with the error.
    if (isAboutPlace(response.error())) {
        openChoice();
        showPreview();
    }
    fail(withUnifiedKeyPointers(response.error()));
}

void SubmitRequestDialog::endSeveral(const std::vector<api::AccessRequest> &created)
{
    if (!created.empty())
        Q_EMIT submittedSeveral(created);
    if (const QStringList missing = m_several->missing(); !missing.isEmpty())
        return showProblem(
            tr("Some requests were not created. Check the list for the status of %1.")
                .arg(someSecretsText(missing)));
    endAsSent();
}

void SubmitRequestDialog::endAsSent()
{
    m_isSent = true;
    m_preview.stop();
    // Clear the saved draft. A form that was opened for a given secret didn't use the draft, so it
    // leaves the draft alone.
    if (!m_isGiven)
        m_store.setLayout(m_draftView, {});
    m_values->wipe();
    accept();
}

void SubmitRequestDialog::reject()
{
    // Closing during the call would hide which requests were created, and an order wouldn't be
    // saved.
    if ((m_several->isEmpty() && !requestSender().hasSigned()) || !asksToWait())
        RequestForm::reject();
}

} // namespace sb::console

#include "moc_submit_request_dialog.cpp"
