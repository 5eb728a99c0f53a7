// Helpers for sorted lists of secret paths, and for grouping paths by the prefixes of rules.
#pragma once

#include <span>
#include <vector>

#include <QString>
#include <QStringList>

namespace sb::domain {

/// Sorts the paths and removes duplicates.
void sortPaths(std::vector<QString> &paths);

/// Returns the paths that begin with the prefix.
[[nodiscard]] std::span<const QString> pathsBelow(std::span<const QString> sorted,
                                                  const QString &prefix);

/// The paths whose longest matching rule prefix is `prefix`. Every rule treats all paths in a class
/// the same as the prefix itself, so evaluating the prefix is enough for the whole class.
struct PathClass
{
    QString prefix = {};
    /// The index of the closest enclosing class, whose prefix is the longest one that this class's
    /// prefix starts with. Parents come before their children.
    std::size_t parent = 0;
    std::vector<QString> paths = {};
};

/// Groups the paths by their longest matching prefix. The first class has the empty prefix, and is
/// its own parent.
[[nodiscard]] std::vector<PathClass> classesOf(QStringList prefixes,
                                               std::span<const QString> sorted);

} // namespace sb::domain
