// What the dialogs of locked secrets show.
#pragma once

#include "console/widgets/banner.h"
#include "console/widgets/secret_reveal.h"
#include "console/widgets/text_block.h"
#include "tests/console/locks/locked_fixture.h"

#include <QPushButton>

namespace sb::test {

inline QString bannerIn(QWidget *parent, const QString &name)
{
    const auto *banner = LockedFixture::child<console::Banner>(parent, name);
    return banner->isVisible() ? banner->text() : QString();
}

inline QString orderIn(QWidget *dialog, const QString &name = QStringLiteral("order"))
{
    const auto *lines = dialog->findChild<console::TextBlock *>(name);
    return lines && lines->isVisible() ? lines->toPlainText() : QString();
}

inline QPushButton &buttonOf(QWidget *dialog)
{
    using namespace Qt::StringLiterals;
    return *LockedFixture::child<QPushButton>(dialog, u"send"_s);
}

inline QByteArray revealedIn(QWidget *dialog, const QString &key)
{
    using namespace Qt::StringLiterals;
    auto *shown = LockedFixture::child<console::SecretReveal>(dialog, u"secret-"_s + key);
    return viewOf(shown->lines().value()).toByteArray();
}

} // namespace sb::test
