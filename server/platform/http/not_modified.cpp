#include "server/platform/http/not_modified.h"

#include <algorithm>

namespace sb::http {

bool isKnown(const QByteArray &entityTag, const Request &request)
{
    for (const auto &[name, value] : request.headers) {
        if (name != "if-none-match")
            continue;
        // This server's tags contain no commas.
        for (const QByteArray &item : value.split(',')) {
            const QByteArray tag = item.trimmed();
            const qsizetype quote = tag.startsWith("W/") ? 2 : 0;
            const bool isQuoted = tag.size() >= quote + 2 && tag[quote] == '"' && tag.endsWith('"');
            if (tag == "*" ||
                (isQuoted &&
                 '"' + tagAsWritten(tag.sliced(quote + 1).chopped(1)) + '"' == entityTag))
                return true;
        }
    }
    return false;
}

QByteArray tagAsWritten(const QByteArray &opaque)
{
    for (const QByteArrayView coding : {"-gzip", "-br", "-zstd", "-deflate"}) {
        if (opaque.endsWith(coding))
            return opaque.chopped(coding.size());
    }
    return opaque;
}

Response unlessKnown(Response response, const Request &request)
{
    if (response.status != 200 || (request.method != Method::Get && request.method != Method::Head))
        return response;
    const auto entityTag = std::find_if(response.headers.begin(), response.headers.end(),
                                        [](const auto &header) { return header.first == "ETag"; });
    if (entityTag == response.headers.end() || !isKnown(entityTag->second, request))
        return response;
    return {.status = 304, .contentType = {}, .headers = {*entityTag}};
}

} // namespace sb::http
