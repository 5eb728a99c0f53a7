#include "server/app/browser_pages.h"

#include "server/identity/login/login_page.h"
#include "server/identity/second_factor/security_key_rules.h"
#include "shared/contract/browser_routes.h"
#include "shared/crypto/sha256.h"

#include <stdexcept>

#include <QDir>
#include <QFile>
#include <QMap>
#include <QUrl>

// Q_INIT_RESOURCE must be used outside any namespace.
static void initWebFiles()
{
    Q_INIT_RESOURCE(web);
}

namespace sb::app {

using namespace Qt::StringLiterals;

namespace {

/// Requiring trusted types makes the browser reject any string that a script tries to insert as
/// HTML.
constexpr char pagePolicy[] =
    "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
    "base-uri 'none'; form-action 'none'; frame-ancestors 'none'; "
    "require-trusted-types-for 'script'; trusted-types 'none'";

QByteArray contentOfWebFile(const QString &name)
{
    QFile file(u":/web/"_s + name);
    if (!file.open(QIODevice::ReadOnly))
        throw std::logic_error("the program lacks the file " + name.toStdString());
    return file.readAll();
}

/// A file at a versioned path never changes, so browsers can cache it without revalidating.
constexpr char versionedFile[] = "/web/{version}/{file}";

http::Response webResponse(const QByteArray &body, const QByteArray &type)
{
    // The ETag also covers the content security policy, because a 304 doesn't update the policy
    // that the browser has cached.
    const QByteArray tag = crypto::sha256(QByteArray(pagePolicy + body)).toHex().first(32);
    return {.body = body,
            .contentType = type + "; charset=utf-8",
            .headers = {{"ETag", '"' + tag + '"'},
                        {"Content-Security-Policy", pagePolicy},
                        {"Referrer-Policy", "same-origin"}}};
}

struct WebFile
{
    http::Response plain;
    http::Response deflated;
};

WebFile webFile(const QByteArray &content, const QByteArray &type)
{
    // qCompress() puts a four-byte header before the RFC 1950 data, so we strip it.
    WebFile file{.plain = webResponse(content, type),
                 .deflated = webResponse(qCompress(content).sliced(4), type)};
    file.deflated.headers.emplace_back("Content-Encoding", "deflate");
    for (http::Response *each : {&file.plain, &file.deflated})
        each->headers.emplace_back("Vary", "Accept-Encoding");
    return file;
}

QMap<QString, WebFile> webFiles()
{
    QMap<QString, WebFile> files;
    for (const auto &[pattern, type] :
         {std::pair(u"*.js"_s, "text/javascript"_ba), std::pair(u"*.css"_s, "text/css"_ba),
          std::pair(u"*.svg"_s, "image/svg+xml"_ba)}) {
        for (const QString &name : QDir(u":/web"_s).entryList({pattern}))
            files.insert(name, webFile(contentOfWebFile(name), type));
    }
    return files;
}

/// Returns a digest of the files. The version number isn't enough, because two builds of the same
/// version may have different files.
QString versionOf(const QMap<QString, WebFile> &files)
{
    QByteArray all;
    for (const auto &[name, file] : files.asKeyValueRange())
        all += name.toLatin1() + file.plain.body;
    return QString::fromLatin1(crypto::sha256(all).toHex().first(16));
}

core::Result<http::Response> fileFor(const http::Request &request,
                                     const QMap<QString, WebFile> &files)
{
    const auto found = files.constFind(request.pathText(u"file"));
    if (found == files.constEnd())
        return core::failure(core::ErrorCode::NotFound, u"File not found."_s);
    // Browsers don't send quality values, so we don't parse them. A client that sends them gets the
    // uncompressed file, which is always acceptable.
    QByteArray codings = request.header("accept-encoding").value_or(QByteArray());
    return codings.replace(' ', "").split(',').contains("deflate") ? found->deflated : found->plain;
}

/// Returns the HTML document that all pages share. Its script picks the page based on the URL.
QByteArray webDocument(const QString &version)
{
    // Preload all modules. Otherwise, the browser only discovers each one after loading the module
    // that imports it.
    QByteArray modules;
    for (const QString &name : QDir(u":/web"_s).entryList({u"*.js"_s}))
        modules += R"(<link rel="modulepreload" href="@files@)" + name.toLatin1() + "\">\n";
    return contentOfWebFile(u"index.html"_s)
        .replace("<!-- modules -->\n", modules)
        .replace("@files@", QByteArray("@root@web/" + version.toLatin1() + '/'));
}

} // namespace

http::SessionCookie sessionCookieFrom(const config::ServerConfig &config)
{
    const QUrl url(config.publicUrl);
    return {.isOn = config.hasPages,
            .isHttps = config.tls || config.tlsTerminated || url.scheme() == u"https",
            .publicOrigin = url.isEmpty() ? QByteArray() : domain::originOf(url).toLatin1()};
}

void addPages(handlers::Routes &routes)
{
    initWebFiles();
    static const QMap<QString, WebFile> files = webFiles();
    static const QString version = versionOf(files);
    static const QByteArray document = webDocument(version);
    const http::Route anyone{.auth = http::AuthClass::Public,
                             .workerPool = http::WorkerPool::Loop,
                             .bodyLimit = 0,
                             // Email clients add their own query parameters to links.
                             .anyQuery = true,
                             .cacheControl = "no-cache"};

    const auto page = [](const http::Request &request) {
        // Use relative URLs, which also work behind a proxy that strips the path of SB_PUBLIC_URL.
        const QByteArray root = "../"_ba.repeated(request.path.count('/') - 1);
        return webResponse(QByteArray(document).replace("@root@", root), "text/html"_ba);
    };
    for (const char *path : contract::routes::pages)
        routes.get(path, anyone, page);
    routes.get(contract::routes::enterPage, anyone, page);
    routes.get(contract::routes::invitationPage, anyone, page);

    routes.get(contract::routes::pageFile, anyone,
               [](const http::Request &request) { return fileFor(request, files); });
    http::Route kept = anyone;
    kept.cacheControl = "public, max-age=31536000, immutable";
    routes.get(versionedFile, kept,
               [](const http::Request &request) -> core::Result<http::Response> {
                   // During an upgrade, the page may have come from a server with another version.
                   // If we served our own file, it would be cached under the wrong version.
                   if (request.pathText(u"version") != version)
                       return core::failure(core::ErrorCode::NotFound,
                                            u"The web app has been updated. Reload the page."_s);
                   return fileFor(request, files);
               });
}

std::optional<http::Response> pageForUnknownPath(const http::Request &request)
{
    if (request.method != http::Method::Get || request.path.startsWith("/api/") ||
        !request.header("accept").value_or(QByteArray()).contains("text/html"))
        return std::nullopt;
    // Use a relative URL, because a proxy may have stripped the path of SB_PUBLIC_URL.
    const QString start = u"./"_s + u"../"_s.repeated(request.path.count('/') - 1);
    // Some email gateways escape the # in a link, so the link's secret ends up in proxy logs. We
    // advise getting a new link, which invalidates that secret.
    const bool isLink = request.path.startsWith(contract::routes::enterPage) ||
                        request.path.startsWith(contract::routes::invitationPage);
    http::Response page =
        isLink
            ? handlers::loginPage(
                  {.title = u"This link does not work"_s,
                   .text = u"The link was altered in transit, possibly by a mail server. Ask the "
                           u"sender to share a new link without using email."_s})
            : handlers::pageOf(
                  u"Page not found"_s,
                  u"<h1>Page not found</h1><p>Check that the address is complete, or go to <a href=\"%1\">the start page</a>.</p>"_s
                      .arg(start));
    page.status = 404;
    return page;
}

} // namespace sb::app
