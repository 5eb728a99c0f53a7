// Signs in with a server's identity provider, in the system browser.
#pragma once

#include "console/session/connection_profile.h"
#include "shared/client/broker_client.h"

#include <memory>

#include <QObject>
#include <QTimer>
#include <QUrl>

namespace sb::console {

class ProviderSignIn final : public QObject
{
    Q_OBJECT

public:
    explicit ProviderSignIn(QObject *parent);
    ~ProviderSignIn() override;

    /// Asks the server for its identity provider. Responses to earlier calls are dropped.
    void ask(const ConnectionProfile &profile);

    /// Returns the provider's name, or an empty string if the server has none or hasn't responded
    /// yet.
    [[nodiscard]] const QString &provider() const { return m_provider; }

    /// False if only emergency accounts can sign in with a password.
    [[nodiscard]] bool hasPasswords() const { return m_hasPasswords; }

    /// Opens the browser. `callback` receives the new session or an error, which includes a timeout
    /// if nobody signs in. `cancel` drops the callback.
    void start(const ConnectionProfile &profile,
               client::ResponseCallback<client::LoginSession> callback);
    /// Reopens the browser for the running sign-in, and restarts its timeout. Returns false if
    /// there is no browser.
    bool openBrowser();

    /// Whether the last `start` ended with the server asking for the password of an existing
    /// account (client::needsPassword).
    [[nodiscard]] bool wantsPassword() const { return !m_code.isEmpty(); }

    /// Continues a sign-in for which `wantsPassword` is true.
    void link(const core::SecretBytes &password,
              client::ResponseCallback<client::LoginSession> callback);
    void cancel();

Q_SIGNALS:
    void providerChanged();
    /// The user has signed in with the browser. The session will be passed to the callback next.
    void browserReturned();

private:
    struct Question;
    struct Attempt;

    void exchange(const QString &code, const core::SecretBytes &password,
                  client::ResponseCallback<client::LoginSession> callback);

    QString m_provider;
    bool m_hasPasswords = true;
    /// The last server that responded, and the address that browsers use for it.
    QUrl m_asked;
    QUrl m_forBrowser;
    /// The code from a browser sign-in that is still waiting for the user's password.
    QString m_code;
    std::unique_ptr<Question> m_question;
    std::unique_ptr<Attempt> m_attempt;
    /// Limits how long the user has to sign in with the browser.
    QTimer m_timeout{this};
};

} // namespace sb::console
