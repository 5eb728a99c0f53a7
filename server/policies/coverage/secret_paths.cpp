#include "server/policies/coverage/secret_paths.h"

#include <algorithm>
#include <utility>

namespace sb::domain {

void sortPaths(std::vector<QString> &paths)
{
    std::sort(paths.begin(), paths.end());
    paths.erase(std::unique(paths.begin(), paths.end()), paths.end());
}

std::span<const QString> pathsBelow(std::span<const QString> sorted, const QString &prefix)
{
    // Fast path: every rule is tried on every store, and most stores have no path near the rule's
    // prefix.
    if (sorted.empty() || sorted.back() < prefix ||
        QStringView(sorted.front()).left(prefix.size()) > prefix)
        return {};
    const auto first = std::lower_bound(sorted.begin(), sorted.end(), prefix);
    const auto last = std::partition_point(
        first, sorted.end(), [&](const QString &path) { return path.startsWith(prefix); });
    return {first, last};
}

std::vector<PathClass> classesOf(QStringList prefixes, std::span<const QString> sorted)
{
    prefixes.sort();
    std::vector<PathClass> classes(1);
    // Returns the class of `text`. `at` is the last class whose prefix does not sort after `text`.
    const auto classOf = [&](const QString &text, std::size_t at) {
        while (at > 0 && !text.startsWith(classes[at].prefix))
            at = classes[at].parent;
        return at;
    };
    for (const QString &prefix : std::as_const(prefixes)) {
        if (prefix != classes.back().prefix)
            classes.push_back({.prefix = prefix, .parent = classOf(prefix, classes.size() - 1)});
    }
    std::size_t last = 0;
    for (const QString &path : sorted) {
        while (last + 1 < classes.size() && classes[last + 1].prefix <= path)
            ++last;
        classes[classOf(path, last)].paths.push_back(path);
    }
    return classes;
}

} // namespace sb::domain
