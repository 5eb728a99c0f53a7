#include "server/platform/http/router.h"

#include <algorithm>
#include <functional>

#include <QByteArrayList>

namespace sb::http {

namespace {

bool isMatch(const std::vector<QString> &segments, const std::vector<QString> &path)
{
    if (segments.empty())
        return path.size() == 1 && path.front().isEmpty();
    return std::equal(segments.begin(), segments.end(), path.begin(), path.end(),
                      [](const QString &wanted, const QString &part) {
                          return wanted.isEmpty() ? !part.isEmpty() : wanted == part;
                      });
}

} // namespace

QByteArray nameOf(Method method)
{
    for (const auto &[name, known] : methodNames) {
        if (known == method)
            return name.toByteArray();
    }
    return "OTHER";
}

void findItems(RouteTable &table)
{
    const auto hasItems = [&table](const QByteArray &path) {
        return std::any_of(table.begin(), table.end(), [&](const Route &route) {
            return route.method == Method::Get && route.path == path + "/{id}";
        });
    };
    for (Route &route : table) {
        if (route.method != Method::Post)
            continue;
        const QByteArray parent = route.path.left(route.path.lastIndexOf('/'));
        for (const QByteArray &path : {route.path, parent}) {
            if (route.itemsAt.isEmpty() && hasItems(path))
                route.itemsAt = path;
        }
    }
}

Router::Router(const RouteTable &routes)
{
    for (const Route &route : routes) {
        Row row{.route = &route};
        // Empty parts are skipped, because an empty segment stands for an argument. As a result,
        // the path `/` has no segments.
        for (const QString &part :
             QString::fromLatin1(route.path).split(u'/', Qt::SkipEmptyParts)) {
            const bool isArgument = part.startsWith(u'{');
            row.segments.push_back(isArgument ? QString() : part);
            if (isArgument)
                row.argumentNames.push_back(part.sliced(1).chopped(1));
        }
        m_rows.push_back(std::move(row));
    }
    std::stable_sort(m_rows.begin(), m_rows.end(), [](const Row &one, const Row &other) {
        return one.segments > other.segments;
    });
}

Match Router::find(Method method, const Target &target) const
{
    const Method wanted = method == Method::Head ? Method::Get : method;
    const Row *first = nullptr;
    QByteArrayList allowed;
    for (const Row &row : m_rows) {
        if (first ? row.segments != first->segments : !isMatch(row.segments, target.segments))
            continue;
        first = &row;
        if (row.route->method == wanted) {
            Match match{.route = row.route};
            auto name = row.argumentNames.begin();
            for (std::size_t at = 0; at < row.segments.size(); ++at) {
                if (row.segments[at].isEmpty())
                    match.arguments.emplace_back(*name++, target.segments[at]);
            }
            return match;
        }
        allowed.append(nameOf(row.route->method));
        if (row.route->method == Method::Get)
            allowed.append("HEAD");
    }
    std::sort(allowed.begin(), allowed.end());
    return {.allow = allowed.join(", ")};
}

} // namespace sb::http
