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

// Qt wants this outside of all namespaces.
static void initWebFiles()
{
    Q_INIT_RESOURCE(web);
}

namespace sb::app {

using namespace Qt::StringLiterals;

namespace {

/// With trusted types, the browser refuses every text that a script passes as HTML.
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

/// A file below its version never changes, so browsers keep it without asking again.
constexpr char versionedFile[] = "/web/{version}/{file}";

http::Response webResponse(const QByteArray &body, const QByteArray &type)
{
    // A 304 does not renew the policy that a browser has stored.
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
    // Qt puts four bytes of its own before the format of RFC 1950.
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

/// A digest, because two builds with one version number may have different files.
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
    // Browsers give no weights. Whoever does gets the plain file, which is always right.
    QByteArray codings = request.header("accept-encoding").value_or(QByteArray());
    return codings.replace(' ', "").split(',').contains("deflate") ? found->deflated : found->plain;
}

/// All pages are one document. Its script shows what the address names.
QByteArray webDocument(const QString &version)
{
    // Otherwise the browser learns of each module only from the one that imports it.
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
                             // Mail programs add parameters of their own to links.
                             .anyQuery = true,
                             .cacheControl = "no-cache"};

    const auto page = [](const http::Request &request) {
        // Relative addresses also work behind a proxy that removes the path of SB_PUBLIC_URL.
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
                   // During an upgrade, the page may come from another server. A file of this one
                   // would stay in caches under the wrong version.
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
    // Relative, because a proxy may have removed the path of SB_PUBLIC_URL.
    const QString start = u"./"_s + u"../"_s.repeated(request.path.count('/') - 1);
    // Some mail gateways escape the # of a link. Logs of proxies then have its secret, which a new
    // link makes useless.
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
