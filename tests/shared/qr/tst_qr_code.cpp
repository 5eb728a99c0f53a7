#include "shared/qr/qr_code.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestQrCode : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    /// Three corners have the squares by which a camera finds the code: rings of 7, 5 and 3
    /// modules.
    void finderPatternsAreInThreeCorners()
    {
        const auto code =
            qr::qrCodeOf("otpauth://totp/Secret%20Broker:ada%40example.org?secret="
                         "GEZDGNBVGY3TQOJQGEZDGNBVGY3TQOJQ&issuer=Secret%20Broker"_ba);
        QVERIFY(code);
        QCOMPARE(code->modules.size(), std::size_t(code->size * code->size));
        const int last = code->size - 7;
        for (const auto &[top, left] : {std::pair(0, 0), std::pair(0, last), std::pair(last, 0)}) {
            for (int row = -1; row <= 7; ++row) {
                for (int column = -1; column <= 7; ++column) {
                    const int ring = std::max(std::abs(row - 3), std::abs(column - 3));
                    QCOMPARE(code->isDark(top + row, left + column), ring != 2 && ring != 4);
                }
            }
        }
    }

    void modulesOutsideCodeAreLight()
    {
        const auto code = qr::qrCodeOf("x"_ba);
        QVERIFY(code && code->isDark(0, 0));
        QVERIFY(!code->isDark(-1, 0) && !code->isDark(0, code->size) &&
                !code->isDark(code->size, 0));
    }

    void emptyOrOversizedInputIsRejected()
    {
        QVERIFY(!qr::qrCodeOf({}));
        QVERIFY(!qr::qrCodeOf(QByteArray(5000, 'x')));
    }
};

QTEST_APPLESS_MAIN(TestQrCode)
#include "tst_qr_code.moc"
