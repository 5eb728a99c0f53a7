// Checks of output that show the whole output when they fail.
#pragma once

#include <QRegularExpression>
#include <QTest>

/// Verifies that a part of the QString matches the regular expression.
#define VERIFY_MATCH(text, pattern)                                                                \
    do {                                                                                           \
        const QString &checkedText = (text);                                                       \
        QVERIFY2(checkedText.contains(QRegularExpression(pattern)), qUtf8Printable(checkedText));  \
    } while (false)
