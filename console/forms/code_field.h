// Field for a code of an authenticator app, or for a recovery code. The text is visible, because
// people compare it with their phone, and each code works once.
#pragma once

#include "console/forms/password_field.h"

namespace sb::console {

class CodeField final : public PasswordField
{
    Q_OBJECT

public:
    explicit CodeField(QWidget *parent = nullptr);
};

} // namespace sb::console
