#include "cli/core/token_store.h"

#include "cli/terminal/host.h"
#include "shared/client/base_url.h"
#include "shared/core/private_file.h"
#include "shared/crypto/sha256.h"

#include <QFile>

namespace sb::cli {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// Names the file after a hash of the server's URL, which gives each server its own file and needs
/// no escaping.
QString fileNameFor(const QUrl &server)
{
    QUrl place = server;
    place.setUserInfo({});
    const QByteArray text = client::baseOf(place).toLatin1();
    return u"token-"_s + QString::fromLatin1(crypto::sha256(text).toHex().first(16));
}

} // namespace

TokenStore::TokenStore(const QString &runtimeDirectory, const QUrl &server)
    : m_directory(runtimeDirectory.isEmpty() ? usualLoginDirectory()
                                             : runtimeDirectory + u"/secret-broker"_s),
      m_path(m_directory + u'/' + fileNameFor(server))
{}

Result<void> TokenStore::prepareDirectory() const
{
    return prepareLoginDirectory(m_directory);
}

Result<core::SecretBytes> TokenStore::load() const
{
    if (!QFile::exists(m_directory))
        return core::SecretBytes();
    if (const auto ready = prepareDirectory(); !ready)
        return failure(ready);
    auto token = core::readPrivateFile(m_path);
    if (!token && token.error().code == ErrorCode::NotFound)
        return core::SecretBytes();
    return token;
}

Result<void> TokenStore::save(const core::SecretBytes &token) const
{
    if (const auto ready = prepareDirectory(); !ready)
        return ready;
    return core::writePrivateFile(
        m_path, QByteArrayView(token.data(), static_cast<qsizetype>(token.size())));
}

Result<void> TokenStore::forget() const
{
    if (QFile file(m_path); !file.remove() && file.exists())
        return failure(ErrorCode::Unavailable,
                       u"Cannot remove %1: %2"_s.arg(m_path, file.errorString()));
    return {};
}

} // namespace sb::cli
