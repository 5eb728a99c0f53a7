#include "server/platform/http/bearer_token.h"

namespace sb::http {

std::optional<QByteArray> bearerTokenOf(const Request &request)
{
    static constexpr QByteArrayView scheme = "bearer";
    const auto header = request.header("authorization");
    if (!header || header->size() <= scheme.size() ||
        QByteArrayView(*header).first(scheme.size()).compare(scheme, Qt::CaseInsensitive) != 0)
        return std::nullopt;
    const QByteArrayView rest = QByteArrayView(*header).sliced(scheme.size());
    if (rest.front() != ' ' && rest.front() != '\t')
        return std::nullopt;
    return rest.trimmed().toByteArray();
}

} // namespace sb::http
