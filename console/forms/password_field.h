// A password field with a button that reveals the text. `take` returns the password without leaving
// a copy in memory.
#pragma once

#include "console/widgets/secret_holder.h"
#include "shared/core/secret_bytes.h"

#include <QLineEdit>

namespace sb::console {

class PasswordField : public QLineEdit, public SecretHolder
{
    Q_OBJECT

public:
    explicit PasswordField(QWidget *parent = nullptr);

    /// Returns the typed text in UTF-8, empties the field and wipes its buffer.
    [[nodiscard]] core::SecretBytes take();
    void forget() override;
    /// Hides the text again.
    void conceal();

Q_SIGNALS:
    /// The user has pressed the button that shows the text.
    void shownChanged(bool isShown);

private:
    QAction *m_toggle;
};

} // namespace sb::console
