// An error from PostgreSQL or the connection to it. Its details are for the operator, not the
// client.
#pragma once

#include <stdexcept>

#include <QString>

namespace sb::storage {

class StorageError : public std::runtime_error
{
public:
    /// `sqlState` is the five-character SQLSTATE. It is empty if the connection itself failed.
    StorageError(QString sqlState, const QString &text);

    [[nodiscard]] const QString &sqlState() const { return m_sqlState; }

    /// Returns PostgreSQL's message, without the SQLSTATE at the start of what().
    [[nodiscard]] const QString &text() const { return m_text; }

    /// Returns whether a later retry may succeed, in which case the client gets a 503. This covers
    /// the SQLSTATE prefixes 08, 57P and 53, and the codes 57014, 25006 and 58030. Causes include a
    /// lost connection, a statement timeout, and a server that is starting, stopping, read-only, or
    /// out of connections or disk space.
    [[nodiscard]] bool isUnavailable() const;
    /// SQLSTATE 23505.
    [[nodiscard]] bool isUniqueViolation() const;
    /// SQLSTATE 40001 or 40P01: the transaction can be run again.
    [[nodiscard]] bool isRetryable() const;

private:
    QString m_sqlState;
    QString m_text;
};

} // namespace sb::storage
