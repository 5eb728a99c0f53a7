// Key for an authenticator app: a QR code for the camera of the phone, and the text to type or
// copy.
#pragma once

#include "console/widgets/secret_holder.h"
#include "console/widgets/secret_lines.h"
#include "shared/qr/qr_code.h"

#include <optional>

#include <QLabel>

namespace sb::console {

/// Draws a QR code, black on white in every theme.
class QrView final : public QWidget
{
    Q_OBJECT

public:
    explicit QrView(QWidget *parent = nullptr);

    /// Without a code, the view is hidden.
    void setCode(std::optional<qr::QrCode> code);

protected:
    void paintEvent(QPaintEvent *event) override;

private:
    std::optional<qr::QrCode> m_code;
};

class AppKeyView final : public QWidget, public SecretHolder
{
    Q_OBJECT

public:
    explicit AppKeyView(QWidget *parent = nullptr);

    /// `key` is the base32 text to display, and `url` is the content of the QR code.
    void setKey(core::SecretBytes key, const core::SecretBytes &url);
    void wipe();
    void forget() override;

    [[nodiscard]] const core::SecretBytes &key() const { return m_key; }

Q_SIGNALS:
    /// Emitted when locking the window has wiped the displayed key.
    void forgotten();

private:
    core::SecretBytes m_key;
    QrView *m_qr;
    SecretLines *m_text;
    QLabel *m_note;
};

} // namespace sb::console
