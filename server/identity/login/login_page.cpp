#include "server/identity/login/login_page.h"

#include "shared/crypto/sha256.h"

namespace sb::handlers {

using namespace Qt::StringLiterals;

namespace {

constexpr char pageStyle[] =
    "body{font:1.1rem/1.5 system-ui,sans-serif;max-width:36rem;margin:15vh auto;padding:0 1.5rem;"
    "color:#1c2430;background:#f6f7f9}h1{font-size:1.6rem}"
    "code{display:block;font:1.2rem ui-monospace,monospace;padding:1rem;background:#fff;"
    "border:1px solid #c5ccd6;border-radius:.4rem;overflow-wrap:anywhere;user-select:all}"
    "a{color:inherit}small{color:#596475}button{font:inherit;padding:.5rem "
    "1.2rem}[hidden]{display:none}"
    "@media(prefers-color-scheme:dark){body{color:#e6e9ee;background:#171b21}"
    "code{background:#222831;border-color:#46505e}small{color:#9aa5b4}}";

} // namespace

http::Response loginPage(const LoginPage &page)
{
    QString body =
        u"<h1>%1</h1><p>%2</p>"_s.arg(page.title.toHtmlEscaped(), page.text.toHtmlEscaped());
    if (!page.code.isEmpty())
        body += u"<code>%1</code>"_s.arg(page.code.toHtmlEscaped());
    if (!page.startPage.isEmpty())
        body += u"<p>If you started in this browser, open your link again or go to <a "
                u"href=\"%1\">the start page</a>.</p>"_s.arg(page.startPage.toHtmlEscaped());
    if (!page.requestId.isEmpty())
        body += u"<p><small>Request ID: %1</small></p>"_s.arg(page.requestId.toHtmlEscaped());
    return pageOf(page.title, body);
}

http::Response pageOf(const QString &title, const QString &html, const QByteArray &script)
{
    QByteArray document =
        u"<!DOCTYPE html><html lang=\"en\"><head><meta charset=\"utf-8\"><title>%1 – Secret "
        "Broker</title><meta name=\"viewport\" content=\"width=device-width\"><style>%2</style>"
        "</head><body><main>%3</main>"_s
            .arg(title.toHtmlEscaped(), QString::fromLatin1(pageStyle), html)
            .toUtf8();
    QByteArray policy = "default-src 'none'; style-src 'sha256-" +
                        crypto::sha256(QByteArray(pageStyle)).toBase64() + "'; ";
    if (!script.isEmpty()) {
        document += "<script>" + script + "</script>";
        policy +=
            "script-src 'sha256-" + crypto::sha256(script).toBase64() + "'; connect-src 'self'; ";
    }
    return {.body = document + "</body></html>",
            .contentType = "text/html; charset=utf-8",
            .headers = {{"Content-Security-Policy",
                         policy + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'"},
                        {"Referrer-Policy", "no-referrer"}}};
}

std::optional<http::Response> loginErrorPage(const http::ShownError &error)
{
    constexpr int firstFaultOfServer = 500;
    if (error.status < firstFaultOfServer)
        return std::nullopt;
    http::Response response = loginPage(
        {.title = u"You are not logged in"_s, .text = error.message, .requestId = error.requestId});
    response.status = error.status;
    return response;
}

} // namespace sb::handlers
