#include "server/platform/rest/entity_tag.h"

#include "server/platform/http/not_modified.h"

#include <algorithm>

#include <QByteArrayList>

namespace sb::handlers {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

const QString headerName = QStringLiteral("If-Match");

Result<domain::RevisionMatch> refused()
{
    return failure(ErrorCode::InvalidHeader, u"must be * or a list of quoted entity tags"_s,
                   headerName);
}

/// Matches etagc of RFC 9110: visible characters except the quote, and non-ASCII bytes.
bool isTagCharacter(char c)
{
    const auto byte = static_cast<unsigned char>(c);
    return byte == 0x21 || (byte >= 0x23 && byte != 0x7f);
}

void skipBlanks(QByteArrayView &rest)
{
    while (!rest.isEmpty() && (rest.front() == ' ' || rest.front() == '\t'))
        rest = rest.sliced(1);
}

/// Removes one tag from the front of `rest` and returns its text. Returns nullopt if there is none.
std::optional<QByteArray> takeTag(QByteArrayView &rest)
{
    if (rest.startsWith("W/"))
        rest = rest.sliced(2);
    if (!rest.startsWith('"'))
        return std::nullopt;
    const auto *const end = std::find_if_not(rest.begin() + 1, rest.end(), isTagCharacter);
    if (end == rest.end() || *end != '"')
        return std::nullopt;
    const qsizetype length = end - rest.begin();
    const QByteArray text = rest.sliced(1, length - 1).toByteArray();
    rest = rest.sliced(length + 1);
    return text;
}

/// Returns the revision, if the number is formatted as in `addEntityTag`. We accept weak tags,
/// although RFC 9110 never matches them here, because a proxy that compresses a response makes its
/// tag weak while the row's version stays the same.
std::optional<qint64> revisionOf(const QByteArray &opaque)
{
    const QByteArray text = http::tagAsWritten(opaque);
    bool isNumber = false;
    const qint64 revision = text.toLongLong(&isNumber);
    if (!isNumber || QByteArray::number(revision) != text)
        return std::nullopt;
    return revision;
}

} // namespace

void addEntityTag(http::Response &response, qint64 revision)
{
    response.headers.emplace_back("ETag", "\"" + QByteArray::number(revision) + "\"");
}

Result<domain::RevisionMatch> ifMatchOf(const http::Request &request)
{
    // Several header lines form one list.
    QByteArrayList lines;
    for (const auto &[name, value] : request.headers) {
        if (name == "if-match")
            lines.append(value);
    }
    if (lines.isEmpty())
        return domain::RevisionMatch{};
    const QByteArray list = lines.join(", ");
    if (list.trimmed() == "*")
        return domain::RevisionMatch{};

    domain::RevisionMatch match{.wanted = std::vector<qint64>()};
    bool hasTag = false;
    QByteArrayView rest(list);
    for (skipBlanks(rest); !rest.isEmpty(); skipBlanks(rest)) {
        // RFC 9110, section 5.6.1: empty list elements are allowed.
        if (rest.front() == ',') {
            rest = rest.sliced(1);
            continue;
        }
        const auto tag = takeTag(rest);
        skipBlanks(rest);
        if (!tag || (!rest.isEmpty() && rest.front() != ','))
            return refused();
        hasTag = true;
        if (const auto revision = revisionOf(*tag))
            match.wanted->push_back(*revision);
    }
    return hasTag ? Result<domain::RevisionMatch>(std::move(match)) : refused();
}

} // namespace sb::handlers
