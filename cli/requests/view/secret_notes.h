// Collects notes about several secrets, so that each text is printed once.
#pragma once

#include <vector>

#include <QStringList>

namespace sb::cli {

class SecretNotes
{
public:
    struct Note
    {
        QString text = {};
        QStringList names = {};
    };

    /// `secretCount` includes the secrets that have no note.
    explicit SecretNotes(std::size_t secretCount) : m_secretCount(secretCount) {}

    /// The texts must be terminal-safe.
    void add(const QString &name, const QStringList &texts);

    /// Returns each text with its secrets, in order of first appearance.
    [[nodiscard]] const std::vector<Note> &all() const { return m_notes; }

    /// Returns terminal-safe lines. If there are several secrets, the texts are indented below
    /// headings such as `All 12 secrets:` or `shop/db and shop/api:`.
    [[nodiscard]] QStringList lines() const;

private:
    std::size_t m_secretCount;
    std::vector<Note> m_notes;
};

} // namespace sb::cli
