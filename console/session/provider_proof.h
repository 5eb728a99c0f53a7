// Lets the signed-in user reauthenticate with the identity provider, in the system browser.
#pragma once

#include "console/session/session.h"
#include "shared/client/browser_login.h"

#include <memory>

#include <QObject>

namespace sb::console {

class ProviderProof final : public QObject
{
    Q_OBJECT

public:
    /// `session` must outlive this object.
    ProviderProof(const Session &session, QObject *parent);
    ~ProviderProof() override;

    /// Opens the browser. The provider asks the user to sign in, unless they did so within the last
    /// `maxAgeSeconds`. Starting again drops the previous callback.
    void start(int maxAgeSeconds, client::ResponseCallback<void> callback);

private:
    void openBrowser(const QUrl &server, int maxAgeSeconds,
                     const client::ResponseCallback<void> &callback);

    const Session &m_session;
    std::unique_ptr<client::BrowserLogin> m_login;
    client::CallSlot m_call{this};
};

} // namespace sb::console
