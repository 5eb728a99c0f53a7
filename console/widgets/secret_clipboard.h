// Copies a secret to the clipboard for a short time, and marks it so that clipboard history tools
// skip it. If the user has copied something else since, that content is left alone.
#pragma once

#include "shared/core/secret_bytes.h"

#include <chrono>

#include <QByteArray>
#include <QObject>
#include <QTimer>

namespace sb::console {

class SecretClipboard : public QObject
{
    Q_OBJECT

public:
    explicit SecretClipboard(std::chrono::milliseconds keepFor = std::chrono::seconds(10),
                             QObject *parent = nullptr);
    /// Clears the secret if it is still on the clipboard.
    ~SecretClipboard() override;

    /// Returns the application-wide instance, since there is only one clipboard. A copied secret
    /// stays for its full time even after its dialog has closed, and is cleared when the program
    /// exits.
    [[nodiscard]] static SecretClipboard &ofProgram();

    /// The text stays for `keepFor`, or for `atLeast` if that is longer.
    void copy(const core::SecretBytes &text, std::chrono::milliseconds atLeast = {});

    [[nodiscard]] std::chrono::milliseconds keepFor() const { return m_keepFor; }

    /// Applies to later copies only.
    void setKeepFor(std::chrono::milliseconds time) { m_keepFor = time; }

    /// Returns the time until the secret is cleared, or zero if there is none on the clipboard.
    [[nodiscard]] std::chrono::seconds timeLeft() const;

    void clearNow();

Q_SIGNALS:
    void cleared();

private:
    std::chrono::milliseconds m_keepFor;
    QTimer m_timer;
    /// SHA-256 of the copied secret, or empty when there is none.
    QByteArray m_fingerprint;
};

} // namespace sb::console
