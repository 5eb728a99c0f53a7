#include "console/forms/code_field.h"

#include <QAction>

namespace sb::console {

using namespace Qt::StringLiterals;

CodeField::CodeField(QWidget *parent) : PasswordField(parent)
{
    setObjectName(u"code"_s);
    // Turn on PasswordField's action for showing the text, so that the code is visible.
    for (QAction *action : actions())
        action->setChecked(true);
}

} // namespace sb::console

#include "moc_code_field.cpp"
