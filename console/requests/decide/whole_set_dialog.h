// Rejects a set of changes, or gives it emergency approval. One call covers all members.
#pragma once

#include "console/parts/headline.h"
#include "console/requests/decide/decision_dialog.h"
#include "console/requests/decide/request_list.h"
#include "console/requests/view/set_members.h"

#include <QPlainTextEdit>
#include <QTimer>

namespace sb::console {

class WholeSetDialog final : public DecisionDialog
{
    Q_OBJECT

public:
    enum class Purpose { Reject, Emergency };

    /// `session` must outlive the dialog. `members` is not empty.
    WholeSetDialog(Session &session, SetMembers members, Purpose purpose, NameOf projectName,
                   QWidget *parent = nullptr);

Q_SIGNALS:
    /// Carries one member, as the server returned it.
    void decided(const sb::api::AccessRequest &member);

protected:
    [[nodiscard]] bool isReady() const override;
    void send() override;

private:
    [[nodiscard]] bool isEmergency() const { return m_purpose == Purpose::Emergency; }

    /// Returns a member on which the user may perform this action for the whole set, or null.
    [[nodiscard]] const api::AccessRequest *usableMember() const;
    void makeList();
    void showSet();
    void fetch();
    void follow(const SetMembers &members);
    void takeResponse(const client::ApiResult<api::AccessRequest> &response);

    Session &m_session;
    SetMembers m_members;
    Purpose m_purpose;
    NameOf m_projectName;
    Headline *m_headline;
    RequestList *m_list = nullptr;
    QWidget *m_listArea = nullptr;
    QPlainTextEdit *m_text;
    Banner *m_effect;
    client::CallSlot m_fetchCall{this};
    /// Delays the next fetch while an agent is still looking up a secret's keys, or after the first
    /// fetch has failed.
    QTimer m_fetchPause;
    /// An approval waits for the first fetch, because the page's data can be five minutes old.
    bool m_awaitsMembers = isEmergency();
};

} // namespace sb::console
