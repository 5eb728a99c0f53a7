// Sorted lists of the paths of secrets, and their division by the prefixes of rules.
#pragma once

#include <span>
#include <vector>

#include <QString>
#include <QStringList>

namespace sb::domain {

/// Sorts the paths, and keeps each once.
void sortPaths(std::vector<QString> &paths);

/// Returns the paths that begin with the prefix.
[[nodiscard]] std::span<const QString> pathsBelow(std::span<const QString> sorted,
                                                  const QString &prefix);

/// The paths that begin with one of the rules' prefixes, and with no longer one. Each rule treats
/// all paths of a class like the prefix itself, so one look at the prefix decides for the whole
/// class.
struct PathClass
{
    QString prefix = {};
    /// The position of the class with the longest prefix that begins this class's prefix. A parent
    /// stands before its children.
    std::size_t parent = 0;
    std::vector<QString> paths = {};
};

/// The first class has the empty prefix, and is its own parent.
[[nodiscard]] std::vector<PathClass> classesOf(QStringList prefixes,
                                               std::span<const QString> sorted);

} // namespace sb::domain
