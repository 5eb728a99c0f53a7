// One value in the reveal dialog. It can be revealed once, and stays open until it is wiped.
#pragma once

#include "console/parts/secret_reveal.h"
#include "console/session/session.h"

#include <QTimer>

namespace sb::console {

class RevealedValue final : public SecretReveal
{
    Q_OBJECT

public:
    /// `session` must outlive the widget. `secret` is shown next to the key, if it's set.
    RevealedValue(Session &session, const api::WrapInfo &wrap, QWidget *parent = nullptr,
                  const QString &secret = {});

    [[nodiscard]] const QUuid &id() const { return m_wrap.id; }

    [[nodiscard]] const QString &keyName() const { return m_wrap.keyName; }

    /// Updates the row from the server's list. A revealed value is kept.
    void update(const api::WrapInfo &wrap);

    /// True when the user can reveal it.
    [[nodiscard]] bool isAvailable() const;

    /// Returns when the value will be wiped if it has been revealed, and otherwise when it expires.
    [[nodiscard]] core::Timestamp end() const { return m_end; }

    [[nodiscard]] bool isLoading() const { return m_isLoading; }

    void setLoading(bool isLoading);
    /// Takes the value that the server revealed.
    void open(core::SecretBytes value);

private:
    void showAbsence();

    Session &m_session;
    api::WrapInfo m_wrap;
    core::Timestamp m_end = m_wrap.expiresAt;
    bool m_isLoading = false;
    QTimer m_clock;
};

} // namespace sb::console
