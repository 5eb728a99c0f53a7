#include "agent/providers/bundle.h"

#include "shared/api/store_rules.h"
#include "shared/core/base64_text.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string_view>

#include <QByteArrayView>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;

namespace {

/// Returns an iterator to the member with this name, or end() if there is none.
template <typename Members> auto memberNamed(Members &members, const QString &name)
{
    return std::find_if(members.begin(), members.end(),
                        [&](const codec::ObjectMember &member) { return member.name == name; });
}

/// Compares two values. Strings are equal regardless of how they are escaped.
bool isSameValue(const codec::ObjectMember &one, const codec::ObjectMember &other)
{
    return one.text && other.text ? one.text->equals(*other.text) : one.json.equals(other.json);
}

/// Returns the first character of a JSON value, which identifies its type. All numbers map to `0`,
/// and both booleans to `t`.
char typeOf(std::string_view json)
{
    const char first = json.front();
    if (first == '-' || (first >= '0' && first <= '9'))
        return '0';
    return first == 'f' ? 't' : first;
}

/// Parses `text` as a JSON value of the same type as `like`. Returns nullopt if it isn't one, such
/// as 007 for a number. Extra whitespace is only accepted for objects and arrays.
std::optional<SecretBytes> valueLike(const SecretBytes &like, const SecretBytes &text)
{
    constexpr std::string_view begin = "{\"v\":";
    SecretBytes object(begin.size() + text.size() + 1);
    unsigned char *end = std::copy(begin.begin(), begin.end(), object.data());
    end = std::copy(text.span().begin(), text.span().end(), end);
    *end = '}';
    auto members = codec::membersOf(viewOf(object));
    if (!members || members->size() != 1)
        return std::nullopt;
    SecretBytes &json = members->front().json;
    const char type = typeOf(json.view());
    const bool isSame = type == '{' || type == '[' || json.equals(text);
    return isSame && type == typeOf(like.view()) ? std::optional(std::move(json)) : std::nullopt;
}

/// Returns whether the JSON value `before` is an object with a field that `after` lacks. The depth
/// is limited to `levels`, because each level is parsed again.
bool losesFields(const SecretBytes &before, const SecretBytes &after, int levels = 16)
{
    if (levels == 0 || typeOf(before.view()) != '{')
        return false;
    const auto had = codec::membersOf(viewOf(before));
    const auto has = codec::membersOf(viewOf(after));
    if (!had || !has)
        return had && !had->empty();
    std::map<QString, const SecretBytes *> kept;
    for (const codec::ObjectMember &field : *has)
        kept.emplace(field.name, &field.json);
    return std::ranges::any_of(*had, [&](const codec::ObjectMember &field) {
        const auto same = kept.find(field.name);
        return same == kept.end() || losesFields(field.json, *same->second, levels - 1);
    });
}

} // namespace

Result<Bundle> Bundle::parse(const SecretBytes &content, ValueForm values)
{
    const auto notBundle = [](const QString &why) {
        const QString text = u"The secret is not a JSON object: "_s + why;
        return failure(ErrorCode::InvalidValue, text.endsWith(u'.') ? text : text + u'.');
    };
    const auto text =
        codec::fileTextFrom(QByteArrayView(content.data(), static_cast<qsizetype>(content.size())));
    if (!text)
        return notBundle(text.error().message);
    const std::size_t first = text->utf8.view().find_first_not_of(" \t\n");
    if (first == std::string_view::npos)
        return notBundle(u"it is empty. Write {} to it or delete it"_s);
    if (text->utf8.view()[first] != '{')
        return notBundle(u"it does not start with {"_s);
    auto members = codec::membersOf(
        QByteArrayView(text->utf8.data(), static_cast<qsizetype>(text->utf8.size())));
    if (!members)
        return notBundle(members.error().message);
    Bundle bundle(values);
    bundle.m_members = std::move(*members);
    bundle.m_layout = JsonLayout(text->utf8.view());
    bundle.m_form = text->form;
    return bundle;
}

SecretBytes Bundle::toJson() const
{
    SecretBytes json = m_layout.text();
    return m_form == codec::TextForm{} ? std::move(json) : codec::fileBytesOf(json.view(), m_form);
}

codec::ObjectMember Bundle::memberFor(const QString &key, const SecretBytes &value,
                                      const codec::ObjectMember *known) const
{
    if (m_values == ValueForm::Base64) {
        QByteArray encoded = core::toBase64(viewOf(value));
        return codec::textMember(key, SecretBytes::takeFrom(encoded));
    }
    if (known && !known->text) {
        if (auto json = valueLike(known->json, value))
            return {.name = key, .json = std::move(*json)};
    }
    return codec::textMember(key, value);
}

Result<Bundle::Change> Bundle::set(const QString &key, const SecretBytes &value)
{
    const QString fault =
        m_values == ValueForm::Text ? api::validateJsonValue(key, value) : QString();
    if (!fault.isEmpty())
        return failure(ErrorCode::InvalidValue, fault);
    if (holds(key, value))
        return Change::None;
    const auto known = memberNamed(m_members, key);
    codec::ObjectMember member =
        memberFor(key, value, known == m_members.end() ? nullptr : &*known);
    const bool isRetyped =
        known != m_members.end() && !known->text && member.text && known->json.view() != "null";
    const bool hasLost = known != m_members.end() && losesFields(known->json, member.json);
    put(std::move(member));
    if (isRetyped)
        return Change::MadeText;
    return hasLost ? Change::LostFields : Change::Made;
}

void Bundle::put(codec::ObjectMember member)
{
    const auto known = memberNamed(m_members, member.name);
    if (known == m_members.end()) {
        m_layout.append(member.name, member.json);
        m_members.push_back(std::move(member));
    } else {
        m_layout.replace(static_cast<std::size_t>(known - m_members.begin()), member.json);
        *known = std::move(member);
    }
}

Result<Bundle::Change> Bundle::setAsIn(const Bundle &other, const QString &key)
{
    if (holdsAsIn(other, key))
        return Change::None;
    const auto wanted = memberNamed(other.m_members, key);
    if (wanted == other.m_members.end()) {
        const auto known = memberNamed(m_members, key);
        m_layout.remove(static_cast<std::size_t>(known - m_members.begin()));
        m_members.erase(known);
        return Change::Made;
    }
    if (m_values != other.m_values)
        return set(key, other.bytesOf(*wanted));
    put({.name = key,
         .json = wanted->json.clone(),
         .text = wanted->text ? std::optional(wanted->text->clone()) : std::nullopt});
    return Change::Made;
}

bool Bundle::holdsAsIn(const Bundle &other, const QString &key) const
{
    const auto known = memberNamed(m_members, key);
    const auto wanted = memberNamed(other.m_members, key);
    if (wanted == other.m_members.end())
        return known == m_members.end();
    if (m_values != other.m_values)
        return holds(key, other.bytesOf(*wanted));
    return known != m_members.end() && isSameValue(*known, *wanted);
}

bool Bundle::holds(const QString &key, const SecretBytes &value) const
{
    const auto known = memberNamed(m_members, key);
    const bool isStorable =
        m_values == ValueForm::Base64 || api::validateJsonValue(key, value).isEmpty();
    if (known == m_members.end() || !isStorable)
        return false;
    return isSameValue(*known, memberFor(key, value, &*known));
}

std::vector<Bundle::Value> Bundle::values(const QStringList &wanted) const
{
    std::vector<Value> chosen;
    for (const codec::ObjectMember &member : m_members) {
        if (wanted.isEmpty() || wanted.contains(member.name))
            chosen.push_back({.key = member.name, .bytes = bytesOf(member)});
    }
    return chosen;
}

QStringList Bundle::keys() const
{
    QStringList names;
    for (const codec::ObjectMember &member : m_members)
        names.append(member.name);
    return names;
}

SecretBytes Bundle::bytesOf(const codec::ObjectMember &member) const
{
    if (!member.text)
        return member.json.clone();
    auto bytes =
        m_values == ValueForm::Base64 ? core::bytesFromBase64(member.text->view()) : std::nullopt;
    return bytes ? std::move(*bytes) : member.text->clone();
}

} // namespace sb::agent
