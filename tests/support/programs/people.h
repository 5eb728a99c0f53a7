// Users of a server that runs as a separate process, and their HTTP calls.
#pragma once

#include "tests/support/deadline.h"
#include "tests/support/programs/http_caller.h"

#include <map>

namespace sb::test {

/// Returns the roles of the three users.
[[nodiscard]] const QStringList &peopleRoles();

/// Adds one user per role with `sb-server user add`. An error aborts the test.
void addPeople(const QString &ownerUrl);

/// Calls one server, or the proxy of several, as these users. Use it in one thread only.
class People
{
public:
    explicit People(const QUrl &server);

    /// Logs in at the first call of a role. An empty role sends no credentials. The status is 0 if
    /// the call or the login got no answer.
    Reply call(const QByteArray &method, const QString &path, const QString &role,
               const QByteArray &body = {}, client::HttpHeaders headers = {});
    /// Waits until the request has one of these states. Returns the last state seen.
    QString waitForStatus(const QString &requestId, const QStringList &wanted,
                          int milliseconds = deadlineMs);
    /// Logs in at the first call.
    QByteArray tokenOf(const QString &role);

private:
    HttpCaller m_http;
    std::map<QString, QByteArray> m_tokens;
};

} // namespace sb::test
