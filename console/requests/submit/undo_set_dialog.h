// Requests a new set that undoes the written members of a set of changes.
#pragma once

#include "console/parts/card.h"
#include "console/requests/submit/request_form.h"
#include "console/requests/text/set_text.h"

namespace sb::console {

/// True if the user can undo at least one member. The set must have finished, or its remaining
/// members would be written after the undo, and it must not have an open undo.
[[nodiscard]] bool canUndoSet(const SetMembers &members);

class UndoSetDialog final : public RequestForm
{
    Q_OBJECT

public:
    /// `session` must outlive the dialog. `members` is not empty.
    UndoSetDialog(Session &session, SetMembers members, QWidget *parent = nullptr);

    /// Adds a link that closes the dialog and calls `undoOnly`, for undoing just the named secret.
    void offerOnly(const QString &secret, const std::function<void()> &undoOnly);
    void reject() override;

Q_SIGNALS:
    void submitted(const std::vector<sb::api::AccessRequest> &requests);

protected:
    void send() override;
    void showMemberProblem(std::size_t index, const QString &text) override;

private:
    struct Undo
    {
        /// The index in `m_members` and `m_lines`.
        std::size_t member = 0;
        /// From the preview that the user saw.
        std::optional<bool> overwriteNewer = {};
    };

    [[nodiscard]] client::SetDraft draftOf(const std::vector<Undo> &undos) const;
    /// Asks the server which members can be undone.
    void check();
    void takeCheck(std::size_t member, const client::MemberCheck &result);
    void showPlan();

    Session &m_session;
    SetMembers m_members;
    std::vector<CardLine> m_lines;
    std::vector<Undo> m_undos;
    /// The secrets whose undo has a warning.
    QStringList m_warned;
    bool m_isChecked = false;
    client::CallSlot m_check{this};
    Card *m_card = new Card(this);
    Banner *m_effect;
};

} // namespace sb::console
