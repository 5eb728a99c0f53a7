// Interface of widgets that hold plaintext and must wipe it when the window is locked.
#pragma once

#include <QWidget>

namespace sb::console {

/// Additional base class of a QWidget.
class SecretHolder
{
public:
    virtual ~SecretHolder() = default;

    /// Wipes the plaintext and keeps all other data.
    virtual void forget() = 0;
};

/// Calls forget() on all descendants of `root`, including dialogs.
void forgetSecretsIn(const QWidget &root);

} // namespace sb::console
