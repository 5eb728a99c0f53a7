#include "cli/core/json_lines.h"

#include "shared/codec/file_text.h"
#include "shared/core/json_pointer.h"

#include <algorithm>
#include <rapidjson/reader.h>
#include <vector>

namespace sb::cli {

namespace {

/// Notes the position of the parser at each key and element.
class LineFinder : public rapidjson::BaseReaderHandler<rapidjson::UTF8<>, LineFinder>
{
public:
    LineFinder(std::string_view text, const rapidjson::MemoryStream &position)
        : m_text(text), m_position(position)
    {}

    /// The base class calls this for every value that is no object or array.
    bool Default()
    {
        (void)nextValue();
        return true;
    }

    bool Key(const char *text, rapidjson::SizeType size, bool)
    {
        m_open.back().next =
            core::jsonPointer(m_open.back().pointer, codec::textFromUtf8({text, size}));
        lines.insert(m_open.back().next, line());
        return true;
    }

    bool StartObject() { return open(-1); }

    bool StartArray() { return open(0); }

    bool EndObject(rapidjson::SizeType) { return close(); }

    bool EndArray(rapidjson::SizeType) { return close(); }

    Lines lines = {};

private:
    struct Container
    {
        QString pointer = {};
        /// Pointer to the value of the last key.
        QString next = {};
        /// Number of elements so far. -1 for an object.
        int elements = -1;
    };

    /// Returns the pointer to the value that begins here.
    QString nextValue()
    {
        QString pointer;
        if (!m_open.empty()) {
            Container &parent = m_open.back();
            pointer = parent.elements < 0
                          ? parent.next
                          : core::jsonPointer(parent.pointer, QString::number(parent.elements++));
        }
        if (!lines.contains(pointer))
            lines.insert(pointer, line());
        return pointer;
    }

    bool open(int elements)
    {
        m_open.push_back({.pointer = nextValue(), .elements = elements});
        return true;
    }

    bool close()
    {
        m_open.pop_back();
        return true;
    }

    /// No value contains a line break, so its last character is on the same line as its first.
    int line()
    {
        const std::size_t offset = m_position.Tell();
        const std::string_view passed = m_text.substr(m_counted, offset - m_counted);
        m_line += static_cast<int>(std::count(passed.begin(), passed.end(), '\n'));
        m_counted = offset;
        return m_line;
    }

    std::string_view m_text;
    const rapidjson::MemoryStream &m_position;
    std::vector<Container> m_open;
    std::size_t m_counted = 0;
    int m_line = 1;
};

} // namespace

Lines linesOfJson(std::string_view utf8)
{
    rapidjson::MemoryStream bytes(utf8.data(), utf8.size());
    LineFinder finder(utf8, bytes);
    rapidjson::Reader reader;
    reader.Parse<rapidjson::kParseNumbersAsStringsFlag | rapidjson::kParseIterativeFlag>(bytes,
                                                                                         finder);
    return std::move(finder.lines);
}

} // namespace sb::cli
