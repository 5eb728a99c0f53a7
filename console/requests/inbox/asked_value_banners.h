// Banners that prompt the next step when a requester asks someone else to enter a value.
#pragma once

#include "console/session/change_follower.h"
#include "console/session/session.h"
#include "console/widgets/banner.h"
#include "shared/client/call_slot.h"

namespace sb::console {

/// Prompts the requester to create a link for the values that their request is waiting for. Hidden
/// for everyone else.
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

/// Tells the user which values others have asked them to enter. It's shown above all pages, because
/// entering a value needs no role.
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
};

} // namespace sb::console
