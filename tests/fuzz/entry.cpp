// The function that libFuzzer calls.
#include "tests/fuzz/fuzz.h"

extern "C" int LLVMFuzzerTestOneInput(const char *data, std::size_t size)
{
    sb::fuzz::checkInput(QByteArray(data, static_cast<qsizetype>(size)));
    return 0;
}
