#include "server/app/page_handler.h"

#include "shared/crypto/sha256.h"

#include <stdexcept>

#include <QDir>
#include <QFile>

// Qt wants this outside of all namespaces.
static void initWebFiles()
{
    Q_INIT_RESOURCE(web);
}

namespace sb::handlers {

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

http::Response webAnswer(const QByteArray &body, const QByteArray &type)
{
    // A 304 does not renew the policy that a browser has stored.
    const QByteArray tag = crypto::sha256(QByteArray(pagePolicy + body)).toHex().first(32);
    return {.body = body,
            .contentType = type + "; charset=utf-8",
            .headers = {{"ETag", '"' + tag + '"'},
                        {"Content-Security-Policy", pagePolicy},
                        {"Referrer-Policy", "same-origin"},
                        {"X-Content-Type-Options", "nosniff"}}};
}

} // namespace

PageHandler::PageHandler()
{
    initWebFiles();
    const QDir folder(u":/web"_s);
    for (const auto &[pattern, type] :
         {std::pair(u"*.js"_s, "text/javascript"_ba), std::pair(u"*.css"_s, "text/css"_ba),
          std::pair(u"*.svg"_s, "image/svg+xml"_ba)}) {
        for (const QString &name : folder.entryList({pattern}))
            m_files.insert(name, webAnswer(contentOfWebFile(name), type));
    }
    // Otherwise the browser learns of each module only from the one that imports it.
    QByteArray modules;
    for (const QString &name : folder.entryList({u"*.js"_s}))
        modules += R"(<link rel="modulepreload" href="@root@web/)" + name.toLatin1() + "\">\n";
    m_document = contentOfWebFile(u"index.html"_s).replace("<!-- modules -->\n", modules);
}

http::Response PageHandler::page(const http::Request &request) const
{
    // Relative addresses also work behind a proxy that removes the path of SB_PUBLIC_URL.
    const QByteArray root = "../"_ba.repeated(request.path.count('/') - 1);
    return webAnswer(QByteArray(m_document).replace("@root@", root), "text/html"_ba);
}

core::Result<http::Response> PageHandler::file(const http::Request &request) const
{
    const auto found = m_files.constFind(request.pathText(u"file"));
    if (found == m_files.constEnd())
        return core::failure(core::ErrorCode::NotFound, u"The pages have no such file."_s);
    return *found;
}

} // namespace sb::handlers
