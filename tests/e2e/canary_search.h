// Searches for secrets in places that must not contain any (invariant S4), in every encoding that
// this system uses.
#pragma once

#include <utility>
#include <vector>

#include <QByteArray>
#include <QString>
#include <QStringList>

namespace sb::test {

class CanarySearch
{
public:
    /// Findings show `name` instead of the secret.
    void watch(const QString &name, const QByteArray &secret);

    /// Returns one line per secret and encoding that `text` contains.
    [[nodiscard]] QStringList in(const QString &place, const QByteArray &text) const;
    /// Searches every file below a directory, except paths that contain one of `except`.
    [[nodiscard]] QStringList below(const QString &directory, const QStringList &except = {}) const;

private:
    struct Needle
    {
        QString name;
        QByteArray bytes;
    };

    std::vector<Needle> m_needles;
};

/// Returns whether the text has this length as a whole number, with or without a thousands
/// separator. Digits inside an ID, a time or base64 don't count. The length must have six digits,
/// so that it can't be a port.
[[nodiscard]] bool mentionsLength(const QByteArray &text, int length);

/// Returns the encodings of a secret by name: plain, hexadecimal, base64 at three offsets, UTF-16
/// in both byte orders, percent-encoded and JSON-escaped.
[[nodiscard]] std::vector<std::pair<QString, QByteArray>> formsOf(const QByteArray &secret);

} // namespace sb::test
