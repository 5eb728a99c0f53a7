// A dialog for creating a request to change or read a secret. Closing it saves a draft, which never
// includes the values.
#pragma once

#include "console/forms/date_field.h"
#include "console/requests/fields/access_field.h"
#include "console/requests/fields/key_ticks.h"
#include "console/requests/fields/key_value_editor.h"
#include "console/requests/fields/schedule_field.h"
#include "console/requests/fields/secret_choice.h"
#include "console/requests/fields/secret_list.h"
#include "console/requests/submit/draft_preview.h"
#include "console/requests/submit/request_form.h"
#include "console/session/profile_store.h"
#include "console/style/text_style.h"

#include <QRadioButton>

namespace sb::console {

class SubmitRequestDialog final : public RequestForm
{
    Q_OBJECT

public:
    /// `session` and `store` must outlive the dialog. Continues the user's draft, if there is one.
    SubmitRequestDialog(Session &session, ProfileStore &store, QWidget *parent = nullptr);
    ~SubmitRequestDialog() override;

    /// Starts with an empty change instead of the saved draft.
    void startEmpty();
    /// Prefills the form from an earlier request. If that request can still be corrected,
    /// submitting the form replaces it and can reuse its values. Otherwise, the user must enter the
    /// values again.
    void startWith(const api::AccessRequest &earlier);
    /// Like `startWith`, when opened from the page of `secret`. The heading names the secret, and
    /// the fields for choosing one are hidden.
    void startAt(const api::SecretDetails &secret, const api::AccessRequest &wanted,
                 bool isRotation = false);

    [[nodiscard]] KeyValueEditor &keys() { return *m_values; }

    /// Does nothing while several requests, or a signed one, are being sent.
    void reject() override;

Q_SIGNALS:
    void submitted(const sb::api::AccessRequest &request);
    /// Emitted instead of `submitted` if the user has listed several secrets. A retry can emit it
    /// again.
    void submittedSeveral(const std::vector<sb::api::AccessRequest> &requests);

protected:
    void send() override;
    void showLocks() override;

    void showMemberProblem(std::size_t index, const QString &text) override
    {
        m_several->showProblemAt(index, text);
    }

private:
    void addSecretFields();
    void addKeys();
    void addFolds();
    void addNotes();
    void followFields();
    /// Shows the fields for the secret, which `startAt` has hidden.
    void openChoice();
    void showFields();
    [[nodiscard]] QString whyNotTogether() const;
    void showHeading(bool isProduction);
    void showPreview();
    void makeCorrection(const api::AccessRequest &earlier);
    void keepDraft();
    void restoreDraft();

    /// True if the request is for a temporary database user, which is always a read of both keys
    /// with a duration.
    [[nodiscard]] bool isForDatabaseUser() const;
    [[nodiscard]] QStringList keysToRead() const;
    [[nodiscard]] bool offersWholeValue() const;
    /// Like the values, this choice applies to all of the form's secrets.
    [[nodiscard]] bool isWholeValue() const;
    [[nodiscard]] client::RequestDraft draft() const;
    /// Returns a draft for each listed secret, and for the one in the form.
    [[nodiscard]] std::vector<client::RequestDraft> allDrafts() const;
    [[nodiscard]] api::PlacedDraft draftToPreview() const;

    void addAnotherSecret();
    /// Moves the secret that is currently entered in the form, if any, into the list. Returns false
    /// if the list is full.
    [[nodiscard]] bool listSecret();
    void submitPatch(const client::RequestDraft &asked);
    /// Returns true if values may be sent for the form's secrets. Otherwise, shows why not, or asks
    /// the user to confirm and then submits again.
    [[nodiscard]] bool maySendValues(const client::RequestDraft &asked);
    void submit(const client::RequestDraft &asked, const RequestContent &content);
    void submitAsSet(const RequestContent &content);
    void takeResponse(const client::ApiResult<api::AccessRequest> &response);
    void endSeveral(const std::vector<api::AccessRequest> &created);
    void endAsSent();

    ProfileStore &m_store;
    /// The key under which ProfileStore saves the draft. Each user has a separate draft.
    QString m_draftView;
    SecretChoice m_secret;
    DraftPreview m_preview;
    QRadioButton *m_patch;
    QRadioButton *m_read;
    QWidget *m_choiceFields = new QWidget(this);
    SecretList *m_several = new SecretList(call(), this);
    QWidget *m_keys = new QWidget(this);
    KeyValueEditor *m_values = new KeyValueEditor(this);
    KeyTicks *m_ticks = new KeyTicks(this);
    QList<QWidget *> m_envLinks;
    QCheckBox *m_whole = new QCheckBox(this);
    AccessField *m_access = new AccessField(this);
    ScheduleField *m_later = new ScheduleField(this);
    DateField *m_due = new DateField(this);
    Fold *m_times = nullptr;
    Fold *m_advanced = nullptr;
    TextBlock *m_keyCheck = new TextBlock(tr("Key check"), this);
    Banner *m_lock = nullptr;
    Banner *m_warnings = nullptr;
    Banner *m_plainNote = nullptr;
    Banner *m_effect = nullptr;
    QPushButton *m_another = nullptr;
    /// The secret passed to `startAt`. It's reset when the fields for choosing a secret are shown.
    std::optional<api::SecretDetails> m_named;
    /// The request that this one replaces.
    std::optional<QUuid> m_corrected;
    /// True if the corrected request is in a set of changes.
    bool m_correctsMember = false;
    /// True if the corrected request is still waiting for a value from someone with a link.
    bool m_endsLinks = false;
    bool m_isRotation = false;
    /// True if the form was opened for a given secret. If it then goes unused, it must not
    /// overwrite the saved draft.
    bool m_isGiven = false;
    bool m_isSent = false;
};

} // namespace sb::console
