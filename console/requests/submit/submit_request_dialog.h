// Creates a request to write or read a secret. Choosing a known secret fills in its place. Closing
// the dialog saves a draft without values.
#pragma once

#include "console/forms/date_field.h"
#include "console/forms/form_dialog.h"
#include "console/locks/request_sender.h"
#include "console/requests/submit/access_field.h"
#include "console/requests/submit/draft_preview.h"
#include "console/requests/submit/key_value_editor.h"
#include "console/requests/submit/place_fields.h"
#include "console/requests/submit/schedule_field.h"
#include "console/requests/submit/secret_list.h"
#include "console/requests/submit/secret_picker.h"
#include "console/session/name_directory.h"
#include "console/session/profile_store.h"
#include "console/session/session.h"
#include "console/style/text_style.h"
#include "shared/api/placed_draft.h"
#include "shared/api/resolved_secret.h"

#include <functional>

#include <QBoxLayout>
#include <QCheckBox>
#include <QPlainTextEdit>
#include <QRadioButton>
#include <QStackedWidget>
#include <QToolButton>

namespace sb::console {

class SubmitRequestDialog final : public FormDialog
{
    Q_OBJECT

public:
    /// `session` and `store` must outlive the dialog. Continues the user's draft, if there is one.
    SubmitRequestDialog(Session &session, ProfileStore &store, QWidget *parent = nullptr);
    ~SubmitRequestDialog() override;

    /// Begins with a change of no secret yet, instead of the draft.
    void startEmpty();
    /// Begins with everything that the earlier request asked for. If that can still be corrected,
    /// sending replaces it and its values can stay. Otherwise the user enters them again.
    void startWith(const api::AccessRequest &earlier);

    [[nodiscard]] KeyValueEditor &keys() { return *m_values; }

    /// Does nothing while several requests, or a signed one, are on their way.
    void reject() override;

Q_SIGNALS:
    void submitted(const sb::api::AccessRequest &request);
    /// Instead of `submitted`, if the user has listed secrets. It comes again after a retry.
    void submittedSeveral(const std::vector<sb::api::AccessRequest> &requests);

protected:
    void send() override;

private:
    void makeFields();
    void makePlaceFields();
    void showAdvanced(bool isShown);
    void makeKeys();
    void followKind();
    void followPlace();
    [[nodiscard]] bool offersWholeValue() const;
    /// Like the values, this choice holds for all secrets of the form.
    [[nodiscard]] bool isWholeValue() const;
    void search(const QString &words);
    void choose(const api::DiscoveredSecret &secret);
    /// True if the field has a text, and nothing says yet where that secret is.
    [[nodiscard]] bool lacksPlace() const;
    /// Asks the server what that text means. `then` runs if the form has a place afterwards.
    void resolveName(const std::function<void()> &then);
    void takeResolved(const QString &name, const api::ResolvedSecret &secret);
    /// True if the text is a name that the form must not take for a path. `again` runs once it is
    /// resolved.
    [[nodiscard]] bool waitsForName(const std::function<void()> &again);
    /// Removes the place of the earlier path, because the user has changed the path.
    void forgetChoice();
    /// Explains which secret the request is for.
    void explainPlace();
    [[nodiscard]] client::RequestDraft draft() const;
    [[nodiscard]] QStringList keysToRead() const;
    void sendPatch(const client::RequestDraft &draft);
    /// Asks for confirmation of empty values. Drafts and a locked window restore keys without their
    /// values, but an empty value is also valid.
    void askWhetherEmpty(const client::RequestDraft &draft, const QStringList &keys);
    void submitPatch(const client::RequestDraft &draft);
    void sendRead(const client::RequestDraft &draft);
    [[nodiscard]] client::PeopleCallback<api::AccessRequest> answered();
    void endAsSent();
    /// Adds the button for further secrets to `row`, and their list below it.
    void offerSeveral(QBoxLayout &row);
    /// Moves the secret of the form, if any, into the list. False if the list is full.
    [[nodiscard]] bool listSecret();
    void countSecrets();
    void submitSeveral(std::vector<client::PatchValue> values);
    void endSeveral(const std::vector<api::AccessRequest> &created);
    void makeCorrection(const api::AccessRequest &earlier);
    void makePreview();
    /// Returns a draft without a path if there is nothing to ask the server.
    [[nodiscard]] api::PlacedDraft draftToPreview() const;
    void followDraft();
    void showPreview(const api::RequestPreview &preview);
    /// Says where the request goes, and what its workflow asks for.
    void showWorkflow(const api::RequestPreview &preview);
    void addKeys(const QStringList &keys);
    void clearFields();
    void makeLockBanner();
    void showLock();
    /// Returns the path in the field if the user has typed it, and if it is the whole name. The
    /// server may fill in its place.
    [[nodiscard]] lock::Secrets typedPath() const;
    /// True if a value may go to the secrets of the form. Otherwise says why not, or asks the user
    /// and then submits again.
    [[nodiscard]] bool maySendValues(const client::RequestDraft &asked);
    /// Submits again once the server has told which of `secrets` are locked.
    void awaitLocks(const client::RequestDraft &asked,
                    const std::vector<client::RequestDraft> &secrets);
    [[nodiscard]] QString listedPlaceText() const;
    void keepDraft();
    void restoreDraft();

    Session &m_session;
    ProfileStore &m_store;
    NameDirectory m_directory;
    QRadioButton *m_patch;
    QRadioButton *m_read;
    SecretPicker *m_secret;
    QLabel *m_placeText;
    QPlainTextEdit *m_justification;
    QToolButton *m_advanced;
    int m_firstAdvancedRow = 0;
    PlaceFields m_place;
    QStackedWidget *m_what;
    KeyValueEditor *m_values;
    QPlainTextEdit *m_names;
    SecretList *m_several = new SecretList(call(), this);
    QCheckBox *m_whole = new QCheckBox(this);
    ScheduleField *m_later = new ScheduleField(this);
    AccessField *m_access = new AccessField(this);
    DateField *m_due = new DateField(this);
    DraftPreview *m_preview = nullptr;
    Banner *m_approval = new Banner(this);
    QLabel *m_hint = makeLabel(TextRole::Muted, {}, this);
    /// The request that this one replaces.
    std::optional<QUuid> m_corrected;
    client::CallSlot m_search{this};
    client::CallSlot m_naming{this};
    /// The place was filled in for the current path: by a known secret, a request or the draft.
    bool m_isPlaceOfPath = false;
    /// Path for which the server has found no secret.
    QString m_unknownPath;
    /// It is a part of other paths, which the field suggests.
    bool m_isOffering = false;
    /// Key of the draft in the store. Each user has a separate draft.
    QString m_draftView;
    /// Opened for a secret. An unused form must not replace the draft.
    bool m_isGiven = false;
    bool m_isSent = false;
    /// The path or a value has changed while the form waits for the locks.
    bool m_isEdited = false;
    RequestSender m_sender{m_session};
    Banner *m_lock = new Banner(this);
};

} // namespace sb::console
