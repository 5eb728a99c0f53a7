#include "shared/codec/json_scan.h"

namespace sb::codec {

const char *validateShape(QByteArrayView utf8, qsizetype maxValues)
{
    // Check the first byte ourselves, because rapidjson would skip a byte order mark, and even part
    // of one.
    if (!utf8.isEmpty() && static_cast<unsigned char>(utf8.front()) >= 0x80)
        return "It must not start with a byte order mark or any other byte above 127.";
    bool inText = false;
    bool isEscaped = false;
    int depth = 0;
    qsizetype values = 1;
    for (const char byte : utf8) {
        if (byte == '\0')
            return "It contains a NUL byte.";
        if (inText) {
            if (isEscaped)
                isEscaped = false;
            else if (byte == '\\')
                isEscaped = true;
            else if (byte == '"')
                inText = false;
            continue;
        }
        if (byte == '"')
            inText = true;
        else if ((byte == '[' || byte == '{') && ++depth > maxJsonDepth)
            return "It is nested more than 32 levels deep.";
        else if (byte == ']' || byte == '}')
            --depth;
        if ((byte == ',' || byte == '[' || byte == '{') && ++values > maxValues)
            return "It has too many values.";
    }
    return nullptr;
}

} // namespace sb::codec
