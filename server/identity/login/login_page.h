// Pages for people who log in with a browser. They load nothing.
#pragma once

#include "server/platform/http/route.h"

#include <QString>

namespace sb::handlers {

struct LoginPage
{
    QString title = {};
    QString text = {};
    /// A code that the person types into the program that asked. Empty: there is none.
    QString code = {};
    /// The start page for browsers, if the person may want to begin again there. May be empty.
    QString startPage = {};
    /// For administrators. May be empty.
    QString requestId = {};
};

/// The page on which a login ends. It needs no script.
[[nodiscard]] http::Response loginPage(const LoginPage &page);

/// A page with this HTML. `script` is the only script that browsers run there. It can call this
/// server. Empty: there is none.
[[nodiscard]] http::Response pageOf(const QString &title, const QString &html,
                                    const QByteArray &script = {});

/// Format of errors for routes that a browser opens. Only faults of the server get a page.
[[nodiscard]] std::optional<http::Response> loginErrorPage(const http::ShownError &error);

} // namespace sb::handlers
