// Pages for people who log in with a browser. They don't load any other resources.
#pragma once

#include "server/platform/http/route.h"

#include <QString>

namespace sb::handlers {

struct LoginPage
{
    QString title = {};
    QString text = {};
    /// A code for the person to enter in the program that started the login. May be empty.
    QString code = {};
    /// A link to the web interface's start page, in case the person wants to start over there. May
    /// be empty.
    QString startPage = {};
    /// The request ID to give to an administrator. May be empty.
    QString requestId = {};
};

/// Returns the page that is shown at the end of a login. It has no script.
[[nodiscard]] http::Response loginPage(const LoginPage &page);

/// Returns a page with this HTML. `script` may be empty. It is the only script that the browser
/// will run on the page, and it may call this server.
[[nodiscard]] http::Response pageOf(const QString &title, const QString &html,
                                    const QByteArray &script = {});

/// Formats errors for routes that a browser opens. Returns a page for server errors (5xx), and
/// nullopt for all others.
[[nodiscard]] std::optional<http::Response> loginErrorPage(const http::ShownError &error);

} // namespace sb::handlers
