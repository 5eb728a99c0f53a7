#pragma once

#include "tests/web/visitor.h"
#include "tests/web/web_fixture.h"

#include <memory>

#include <QJsonObject>
#include <QStringList>

namespace sb::test {

/// A base for the tests of sets: a server with `shop/prod/` and `shop/staging/`, a second approver
/// named carla, and a browser.
class SetFixture
{
protected:
    void start();
    /// Restores the default rule and withdraws all open requests.
    void reset();
    void stop();

    BrokerFixture &broker() { return *m_fixture->broker; }

    /// Signs in and opens the page. In the page, `posts` has the last segment of each POST's path.
    /// If `window.intercept` returns a response, the call never reaches the server.
    Visitor &visit(const QString &path, const QString &name = QStringLiteral("approver"));

    /// Creates secrets named `prefix` plus a number from 1.
    QStringList addSecrets(const QString &prefix, int count);

    static inline const QJsonObject oneValue{
        {QStringLiteral("PASSWORD"), QStringLiteral("tulip-4711")}};

    std::unique_ptr<WebFixture> m_fixture;

private:
    std::unique_ptr<Visitor> m_person;
};

} // namespace sb::test
