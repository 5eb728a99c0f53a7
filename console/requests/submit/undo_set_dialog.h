// Requests a new set that undoes the written members of a set of changes.
#pragma once

#include "console/parts/card.h"
#include "console/requests/submit/request_form.h"
#include "console/requests/text/set_text.h"

namespace sb::console {

/// True if the user can undo at least one member. The set must have finished, or its remaining
/// members would be written after the undo.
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

private:
    /// Asks the server, one member after the other, whether each can be undone.
    void checkNext();
    void takePreview(const client::ApiResult<api::UndoPreview> &response);
    void skipMember(const QString &why);
    void showPlan();

    Session &m_session;
    SetMembers m_members;
    /// One line for each member that has been checked.
    std::vector<CardLine> m_lines;
    std::vector<SetSubmission::Member> m_undos;
    /// The secrets whose undo has a warning.
    QStringList m_warned;
    client::CallSlot m_preview{this};
    Card *m_card = new Card(this);
    Banner *m_effect;
};

} // namespace sb::console
