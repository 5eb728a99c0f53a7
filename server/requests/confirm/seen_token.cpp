#include "server/requests/confirm/seen_token.h"

#include "shared/crypto/sha256.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

/// A requester chooses parts of some facts, so finding one that matches a hash must be infeasible.
constexpr qsizetype hashBytes = 12;

QByteArray hashOf(const QUuid &requestId, const QString &fact)
{
    return crypto::sha256(QByteArray(requestId.toRfc4122() + fact.toUtf8())).first(hashBytes);
}

} // namespace

core::Result<SeenToken> SeenToken::fromText(const QString &text)
{
    const auto bytes = QByteArray::fromBase64Encoding(
        text.toLatin1(), QByteArray::Base64UrlEncoding | QByteArray::AbortOnBase64DecodingErrors);
    if (!bytes || bytes.decoded.isEmpty() || bytes.decoded.size() % hashBytes != 0)
        return core::failure(core::ErrorCode::InvalidValue, u"must be the token of a preview"_s,
                             u"/seen"_s);
    SeenToken token;
    for (qsizetype at = 0; at < bytes.decoded.size(); at += hashBytes)
        token.m_hashes.insert(bytes.decoded.sliced(at, hashBytes));
    return token;
}

void SeenToken::add(const QUuid &requestId, const QString &fact)
{
    m_hashes.insert(hashOf(requestId, fact));
}

bool SeenToken::has(const QUuid &requestId, const QString &fact) const
{
    return m_hashes.contains(hashOf(requestId, fact));
}

QString SeenToken::toText() const
{
    QByteArrayList sorted = m_hashes.values();
    std::ranges::sort(sorted);
    return QString::fromLatin1(sorted.join().toBase64(QByteArray::Base64UrlEncoding));
}

} // namespace sb::domain
