// What the dialogs of locked secrets show.
#pragma once

#include "console/parts/secret_reveal.h"
#include "console/widgets/banner.h"
#include "console/widgets/text_block.h"
#include "tests/console/locks/locked_fixture.h"
#include "tests/console/support/cut_texts.h"
#include "tests/console/support/settle.h"

#include <QPushButton>
#include <QTest>

/// Waits until `text` contains `part`. Prints `text` on failure.
#define SB_TRY_CONTAINS(text, part) QTRY_VERIFY2((text).contains(part), qPrintable(text))

namespace sb::test {

/// Checks that no text is cut, and saves a picture if SB_TEST_PICTURES names a folder.
inline void checkLayout(QWidget *widget, const QString &name)
{
    using namespace Qt::StringLiterals;
    settle();
    if (const QString folder = qEnvironmentVariable("SB_TEST_PICTURES"); !folder.isEmpty()) {
        QTest::qWait(700);
        QVERIFY(widget->grab().save(u"%1/%2.png"_s.arg(folder, name)));
    }
    QCOMPARE(cutTextsIn(*widget).join(u'\n'), QString());
}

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
