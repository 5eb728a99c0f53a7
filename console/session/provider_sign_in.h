// Sign-in with the identity provider of a server, in the system's browser.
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

    /// Asks the server for its identity provider. Answers to earlier questions are dropped.
    void ask(const ConnectionProfile &profile);

    /// Returns the provider's name. Empty if the server has none or has not answered yet.
    [[nodiscard]] const QString &provider() const { return m_provider; }

    /// False if only emergency accounts can sign in with a password.
    [[nodiscard]] bool hasPasswords() const { return m_hasPasswords; }

    /// Opens the browser. `callback` gets the new session, or an error, also when nobody signs in
    /// for too long. It is dropped by `cancel`.
    void start(const ConnectionProfile &profile,
               client::ResponseCallback<client::LoginSession> callback);
    /// Opens the browser again for the running sign-in, which then has its whole time again.
    /// Returns false if there is no browser.
    bool openBrowser();

    /// Returns whether the last `start` ended with the question for the password of an existing
    /// account (client::needsPassword).
    [[nodiscard]] bool wantsPassword() const { return !m_code.isEmpty(); }

    /// Continues that sign-in.
    void link(const core::SecretBytes &password,
              client::ResponseCallback<client::LoginSession> callback);
    void cancel();

Q_SIGNALS:
    void providerChanged();
    /// The user has signed in with the browser. The session follows.
    void browserReturned();

private:
    struct Question;
    struct Attempt;

    void exchange(const QString &code, const core::SecretBytes &password,
                  client::ResponseCallback<client::LoginSession> callback);

    QString m_provider;
    bool m_hasPasswords = true;
    /// The server that has answered last, and its address for browsers.
    QUrl m_asked;
    QUrl m_forBrowser;
    /// Code of a sign-in that waits for a password.
    QString m_code;
    std::unique_ptr<Question> m_question;
    std::unique_ptr<Attempt> m_attempt;
    /// Time for the user to sign in with the browser.
    QTimer m_timeout{this};
};

} // namespace sb::console
