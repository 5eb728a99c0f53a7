// Base class for forms that create requests. It provides the reason field and the notes, and waits
// for lock checks.
#pragma once

#include "console/forms/form_dialog.h"
#include "console/locks/request_sender.h"

#include <QCheckBox>
#include <QPlainTextEdit>

namespace sb::console {

/// The server reports key errors under three different members. This maps them all to the form's
/// single field for keys.
[[nodiscard]] client::ApiError withUnifiedKeyPointers(client::ApiError error);
/// Returns a member for a set, with a copy of the content's values.
[[nodiscard]] client::SetMemberDraft setMemberOf(const client::RequestDraft &draft,
                                                 const RequestContent &content);

class RequestForm : public FormDialog
{
    Q_OBJECT

protected:
    /// A change that the form is about to submit.
    struct PlannedChange
    {
        api::PlacedDraft draft = {};
        /// The user has named no key, so the change is for the plain value.
        bool isKeyImplied = false;
        /// The draft has only the keys whose values are from a .env file, which may be outdated.
        bool isImport = false;
    };

    /// `session` must outlive the form.
    RequestForm(Session &session, const QString &title, const QString &sendText, QWidget *parent);

    [[nodiscard]] RequestSender &requestSender() { return m_sender; }

    /// Shows the name of the secret in place of the `%1` in `heading`, and its store below.
    void nameSecret(const QString &heading, const api::SecretDetails &secret);
    void addReason();

    [[nodiscard]] QPlainTextEdit &reasonField() const { return *m_reason; }

    [[nodiscard]] QString reason() const { return m_reason->toPlainText().trimmed(); }

    /// If the reason contains one of the values, shows an error and returns true. The server can't
    /// check this for a locked secret, or for the values of another request with the same reason.
    /// The values of `plainKeys` are allowed, unless they would stay hidden.
    [[nodiscard]] bool refusesReason(const std::vector<client::PatchValue> &values,
                                     const QStringList &plainKeys);
    /// Shows the rule's hint about what the reason should contain.
    void showReasonHint(const QString &hint);
    /// Adds a hidden note above the buttons.
    [[nodiscard]] Banner *addNote(const QString &name);
    /// Shows `summary` in bold, followed by the sentences. Any of them may be empty.
    static void showEffectIn(Banner &note, bool isProduction, const QString &summary,
                             const QStringList &sentences, const QString &details = {});
    /// Shows in `note` whether the secret is locked, before the user types a value. `ifLocked` is
    /// an extra sentence for a locked secret.
    void showLockIn(Banner &note, const client::RequestDraft &secret,
                    const lock::Secrets &typed = {}, const QString &ifLocked = {});

    /// Updates the lock notes for all of the form's secrets. Called after the server has reported
    /// its locks.
    virtual void showLocks() {}

    /// Returns true if a secret may be locked without the form knowing. In that case, it asks the
    /// server and then calls `again`, unless `noteEdit` was called in the meantime.
    [[nodiscard]] bool waitsForLocks(const std::vector<client::RequestDraft> &secrets,
                                     const std::function<void()> &again);

    void noteEdit() { m_isEdited = true; }

    /// Asks the user to confirm the warnings in `doubts`, any outdated imports and each change that
    /// would create a JSON object, and then calls `agreed`. A change that names no key is refused
    /// if its secret contains JSON.
    void confirmChanges(std::vector<PlannedChange> changes, const QStringList &doubts,
                        const std::function<void()> &agreed);

    /// Returns a sentence that says why these secrets can't form a set, or an empty string. This is
    /// only a local check, and the server may still refuse.
    [[nodiscard]] QString whyNoSet(const std::vector<client::RequestDraft> &secrets,
                                   bool asksOthers, bool sharesEnvironment = true) const;

    /// The “Decide together” check box. The subclass adds it to a layout, and shows it while its
    /// secrets can form a set.
    [[nodiscard]] QCheckBox &togetherBox() const { return *m_together; }

    [[nodiscard]] bool isTogether() const
    {
        return !m_together->isHidden() && m_together->isChecked();
    }

    /// Records the user's choice when they submit. If the box then disappears, for example because
    /// a secret turns out to be locked, the form must not fall back to separate requests.
    void noteWhetherTogether() { m_wantsSet = isTogether(); }

    [[nodiscard]] bool wantsSet() const { return m_wantsSet; }

    /// Submits all members of `set` or none, and calls `created` with their requests. On failure,
    /// shows the error instead.
    void submitSet(const client::SetDraft &set,
                   const std::function<void(const std::vector<api::AccessRequest> &)> &created);

    /// Shows why the server refused the set's member with that index, next to that member.
    virtual void showMemberProblem(std::size_t /*index*/, const QString & /*text*/) {}

private:
    /// If `noteEdit` was called while the form was waiting, shows an error and returns true.
    [[nodiscard]] bool refusesEditedForm();
    /// Checks one change, and adds any warning to `doubts`. Returns false if it must not be
    /// submitted. `preview` is null if there is none.
    [[nodiscard]] bool checkPlannedChange(const PlannedChange &change,
                                          const api::RequestPreview *preview, QStringList &doubts);

    void askAboutDoubts(const QStringList &doubts, const std::function<void()> &agreed);
    /// `secrets` are the names of the set's members.
    void showSetRefusal(const client::ApiError &error, const QStringList &secrets);

    RequestSender m_sender;
    QCheckBox *m_together = new QCheckBox(tr("Decide together"), this);
    QPlainTextEdit *m_reason = new QPlainTextEdit(this);
    QLabel *m_hint;
    bool m_isEdited = false;
    bool m_wantsSet = false;
};

} // namespace sb::console
