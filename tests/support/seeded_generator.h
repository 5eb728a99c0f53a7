// Random choices that SB_TEST_SEED repeats.
#pragma once

#include <QRandomGenerator>

namespace sb::test {

inline QRandomGenerator seededGenerator()
{
    const unsigned given = qEnvironmentVariable("SB_TEST_SEED").toUInt();
    const unsigned seed = given != 0 ? given : QRandomGenerator::global()->generate();
    qInfo("SB_TEST_SEED=%u", seed);
    return QRandomGenerator(seed);
}

} // namespace sb::test
