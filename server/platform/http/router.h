// Finds the route for a method and a path.
#pragma once

#include "server/platform/http/route.h"
#include "server/platform/http/target.h"

namespace sb::http {

struct Match
{
    const Route *route = nullptr;
    std::vector<std::pair<QString, QString>> arguments = {};
    /// Value of the Allow header, if the path exists but not for this method.
    QByteArray allow = {};
};

class Router
{
public:
    /// `routes` must outlive the router.
    explicit Router(const RouteTable &routes);

    /// HEAD uses the GET route. A literal segment takes precedence over an argument.
    [[nodiscard]] Match find(Method method, const Target &target) const;

private:
    struct Row
    {
        /// Path segments. An empty segment stands for an argument.
        std::vector<QString> segments = {};
        std::vector<QString> argumentNames = {};
        const Route *route = nullptr;
    };

    /// Sorted so that literal segments come before arguments, which makes the first match the right
    /// one.
    std::vector<Row> m_rows;
};

/// Returns the method's name as used in request lines and in Allow.
[[nodiscard]] QByteArray nameOf(Method method);

} // namespace sb::http
