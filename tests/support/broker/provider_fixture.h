// A server with a scripted identity provider. The bench plays the program that logs in, and the
// person's browser.
#pragma once

#include "tests/support/broker/broker_fixture.h"
#include "tests/support/fakes/scripted_provider.h"

#include <memory>

namespace sb::test {

class ProviderFixture
{
public:
    /// Address of the server for people. Only this bench knows where it leads.
    static const QString publicUrl;
    /// Query of a program that listens on a port.
    static const QString listening;
    static const QByteArray verifier;

    ProviderFixture();
    ~ProviderFixture();

    /// Sends the following calls to a new server on the same database, with these settings.
    void restart();

    /// Begins a login and returns the address of the provider's login page. Another server than
    /// the current one may get the call.
    [[nodiscard]] QByteArray begin(const QString &query = listening, HttpCaller *server = nullptr);
    /// Logs in at the provider and returns the path and query with which the browser comes back.
    [[nodiscard]] QString passProvider(const QByteArray &loginPage) const;
    /// Sends the browser back to the server, with its cookie.
    [[nodiscard]] Reply comeBack(const QString &callback);
    /// Logs in and returns the address where the browser ends.
    [[nodiscard]] QByteArray logIn(const QString &query = listening);
    [[nodiscard]] Reply exchange(const QString &code, const QByteArray &secret = verifier,
                                 const QByteArray &password = {});
    /// Logs in as the person with these claims and opens a session.
    [[nodiscard]] Reply sessionOf(const QJsonObject &person);
    /// Calls a route with the session of that reply.
    [[nodiscard]] Reply callWith(const Reply &session, const QString &path);

    [[nodiscard]] BrokerFixture &broker() { return *m_broker; }

    [[nodiscard]] const QByteArray &cookie() const { return m_cookie; }

    /// Address of the current server.
    [[nodiscard]] QUrl url() const
    {
        return QUrl(m_fresh ? m_fresh->url() : m_broker->application->url());
    }

    ScriptedProvider provider;
    /// Change them before `restart`.
    std::function<void(config::ServerConfig &)> adjust = [](config::ServerConfig &) {};

private:
    std::unique_ptr<BrokerFixture> m_broker;
    std::unique_ptr<app::Application> m_fresh;
    /// The browser's cookie.
    QByteArray m_cookie;
};

/// Returns a query parameter of an address, decoded.
[[nodiscard]] QString valueIn(const QByteArray &address, const QString &name);

} // namespace sb::test
