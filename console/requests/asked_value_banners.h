// Banners that lead to the next step for values that a requester asks of others.
#pragma once

#include "console/session/change_follower.h"
#include "console/session/session.h"
#include "console/widgets/banner.h"
#include "shared/client/call_slot.h"

namespace sb::console {

/// Offers the requester the links that their request waits for. Hidden for all others.
class ValueLinkBanner final : public Banner
{
    Q_OBJECT

public:
    /// `session` must outlive the banner.
    ValueLinkBanner(Session &session, QWidget *parent);

    void follow(const api::AccessRequest &request);

private:
    void createLink();

    Session &m_session;
    QUuid m_requestId;
    api::Location m_secret;
    QStringList m_keys;
};

/// Tells the user what others ask of them. It stands above all pages, because that needs no role.
class WantedValuesBanner final : public Banner
{
    Q_OBJECT

public:
    /// `session` must outlive the banner.
    WantedValuesBanner(Session &session, QWidget *parent);

private:
    void reload();
    void render();

    Session &m_session;
    client::CallSlot m_call{this};
    ChangeFollower m_changes{m_session, m_call, [this] { reload(); }};
    std::vector<api::WantedValue> m_wanted;
    bool m_isServerTooOld = false;
};

} // namespace sb::console
