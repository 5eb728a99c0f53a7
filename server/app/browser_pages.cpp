#include "server/app/browser_pages.h"

#include "server/app/page_handler.h"
#include "server/app/route_binding.h"
#include "server/identity/login/login_page.h"
#include "server/identity/second_factor/security_key_rules.h"
#include "shared/contract/browser_routes.h"

#include <QUrl>

namespace sb::app {

using namespace Qt::StringLiterals;

http::SessionCookie sessionCookieFrom(const config::ServerConfig &config)
{
    const QUrl url(config.publicUrl);
    return {.isOn = config.hasPages,
            .isHttps = config.tls || config.tlsTerminated || url.scheme() == u"https",
            .publicOrigin = url.isEmpty() ? QByteArray() : domain::originOf(url).toLatin1()};
}

void addPages(http::RouteTable &table)
{
    static const handlers::PageHandler pages;
    const auto add = [&table](const char *path, http::Handler handler) {
        table.push_back({.method = http::Method::Get,
                         .path = path,
                         .auth = http::AuthClass::Public,
                         .handler = std::move(handler),
                         .lane = http::WorkerPool::Loop,
                         .bodyLimit = 0,
                         // Mail programs add parameters of their own to links.
                         .anyQuery = true,
                         .cacheControl = "no-cache"});
    };
    for (const char *path : contract::routes::pages)
        add(path, to(pages, &handlers::PageHandler::page));
    add(contract::routes::enterPage, to(pages, &handlers::PageHandler::page));
    add(contract::routes::pageFile, to(pages, &handlers::PageHandler::file));
}

std::optional<http::Response> pageForUnknownPath(const http::Request &request)
{
    if (request.method != http::Method::Get || request.path.startsWith("/api/") ||
        !request.header("accept").value_or(QByteArray()).contains("text/html"))
        return std::nullopt;
    // Relative, because a proxy may have removed the path of SB_PUBLIC_URL.
    const QString start = u"./"_s + u"../"_s.repeated(request.path.count('/') - 1);
    // Some mail gateways escape the # of a link. Logs of proxies then have its secret, which a new
    // link makes useless.
    http::Response page =
        request.path.startsWith(contract::routes::enterPage)
            ? handlers::loginPage(
                  {.title = u"This link does not work"_s,
                   .text =
                       u"It was changed on its way, perhaps by a mail server. Ask the person who has sent it for a new link, in another way than by mail."_s})
            : handlers::pageOf(
                  u"Page not found"_s,
                  u"<h1>Page not found</h1><p>Check that the address is complete, or go to <a href=\"%1\">the start page</a>.</p>"_s
                      .arg(start));
    page.status = 404;
    return page;
}

} // namespace sb::app
