#include "server/app/browser_pages.h"

#include "server/app/route_binding.h"
#include "server/domain/security_key_rules.h"
#include "server/handlers/page_handler.h"
#include "shared/contract/browser_routes.h"

#include <QUrl>

namespace sb::app {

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
                         .lane = http::Lane::Loop,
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

} // namespace sb::app
