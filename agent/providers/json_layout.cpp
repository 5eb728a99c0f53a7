#include "agent/providers/json_layout.h"

#include "shared/codec/json_writer.h"

#include <algorithm>

namespace sb::agent {

using core::SecretBytes;

namespace {

constexpr std::string_view space = " \t\r\n";

QByteArray bytesOf(std::string_view text)
{
    return {text.data(), static_cast<qsizetype>(text.size())};
}

/// Returns the end of the string that begins at `at`.
std::size_t endOfString(std::string_view json, std::size_t at)
{
    for (++at; json[at] != '"'; ++at) {
        if (json[at] == '\\')
            ++at;
    }
    return at + 1;
}

/// Returns the end of the value that begins at `at`.
std::size_t endOfValue(std::string_view json, std::size_t at)
{
    if (json[at] == '"')
        return endOfString(json, at);
    if (json[at] != '{' && json[at] != '[')
        return json.find_first_of(" \t\r\n,}", at);
    int depth = 0;
    do {
        const char c = json[at];
        if (c == '"') {
            at = endOfString(json, at);
            continue;
        }
        if (c == '{' || c == '[')
            ++depth;
        else if (c == '}' || c == ']')
            --depth;
        ++at;
    } while (depth > 0);
    return at;
}

} // namespace

JsonLayout::JsonLayout(std::string_view object)
{
    std::size_t at = object.find('{') + 1;
    m_begin = bytesOf(object.substr(0, at));
    for (;;) {
        const std::size_t name = object.find_first_not_of(" \t\r\n,", at);
        if (object[name] == '}')
            break;
        const std::size_t nameEnd = endOfString(object, name);
        const std::size_t value = object.find_first_not_of(space, object.find(':', nameEnd) + 1);
        const std::size_t valueEnd = endOfValue(object, value);
        m_members.push_back({.before = bytesOf(object.substr(at, name - at)),
                             .name = bytesOf(object.substr(name, nameEnd - name)),
                             .between = bytesOf(object.substr(nameEnd, value - nameEnd)),
                             .value = SecretBytes::copyOf(object.substr(value, valueEnd - value))});
        at = valueEnd;
    }
    m_end = bytesOf(object.substr(at));
}

void JsonLayout::replace(std::size_t at, const SecretBytes &json)
{
    m_members.at(at).value = json.clone();
}

void JsonLayout::append(const QString &name, const SecretBytes &json)
{
    codec::JsonWriter quoted;
    quoted.text(name);
    Member added{.name = quoted.take(), .between = ":", .value = json.clone()};
    if (!m_members.empty()) {
        added.before = m_members.back().before;
        if (m_members.size() == 1)
            added.before.prepend(',');
        added.between = m_members.back().between;
    }
    m_members.push_back(std::move(added));
}

void JsonLayout::remove(std::size_t at)
{
    // If the second member becomes the first, it must lose its leading comma.
    if (at == 0 && m_members.size() > 1)
        m_members[1].before = m_members.front().before;
    m_members.erase(m_members.begin() + static_cast<std::ptrdiff_t>(at));
}

SecretBytes JsonLayout::text() const
{
    qsizetype size = m_begin.size() + m_end.size();
    for (const Member &member : m_members)
        size += member.before.size() + member.name.size() + member.between.size() +
                viewOf(member.value).size();
    SecretBytes whole(static_cast<std::size_t>(size));
    unsigned char *end = whole.data();
    const auto add = [&end](QByteArrayView part) {
        end = std::copy(part.begin(), part.end(), end);
    };
    add(m_begin);
    for (const Member &member : m_members) {
        add(member.before);
        add(member.name);
        add(member.between);
        add(viewOf(member.value));
    }
    add(m_end);
    return whole;
}

} // namespace sb::agent
