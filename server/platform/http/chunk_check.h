// Strict check of chunked coding (RFC 9112, section 7.1) while the bytes arrive. Qt's server
// decodes it too, but runs a request whose coding is malformed. Chunk extensions are ignored, and
// trailers are rejected.
#pragma once

#include <optional>

#include <QByteArray>

namespace sb::http {

class ChunkCheck
{
public:
    /// Returns the number of bytes that belong to the body, or -1 if they are malformed.
    [[nodiscard]] qsizetype read(QByteArrayView bytes);
    /// Returns the size of the decoded body, or nullopt before its end.
    [[nodiscard]] std::optional<qint64> bodySize() const;

private:
    enum class Line { Size, EndOfData, EndOfBody, None };
    [[nodiscard]] bool takeLine();

    Line m_next = Line::Size;
    QByteArray m_line;
    /// Bytes of the chunk that have not arrived.
    qint64 m_left = 0;
    qint64 m_bodySize = 0;
};

} // namespace sb::http
