#include "agent/providers/bundle.h"

#include "shared/api/store_rules.h"
#include "shared/api/typed_value.h"
#include "shared/codec/json_reader.h"
#include "shared/core/base64_text.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string_view>

#include <QByteArrayView>

namespace sb::agent {

using namespace Qt::StringLiterals;
using api::ValueType;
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

ValueType typeOf(const codec::ObjectMember &member)
{
    return api::typeOfJson(member.json.view());
}

/// Compares two values, ignoring the order of fields and how numbers are spelled.
bool isEquivalent(const codec::JsonNode &one, const codec::JsonNode &other)
{
    if (one.isObject() && other.isObject())
        return std::ranges::equal(
            one.sortedMembers(), other.sortedMembers(), [](const auto &left, const auto &right) {
                return left.first == right.first && isEquivalent(left.second, right.second);
            });
    if (one.isArray() && other.isArray())
        return std::ranges::equal(one.elements(), other.elements(), isEquivalent);
    if (one.isString() && other.isString())
        return one.utf8() == other.utf8();
    // Qt's copy of any other value is only on the stack.
    const auto isOnHeap = [](const codec::JsonNode &node) {
        return node.isObject() || node.isArray() || node.isString();
    };
    return !isOnHeap(one) && !isOnHeap(other) && one.toQJson() == other.toQJson();
}

/// Returns whether the JSON value `before` is an object with a field that `after` lacks. The depth
/// is limited to `levels`, because each level is parsed again.
bool losesFields(const SecretBytes &before, const SecretBytes &after, int levels = 16)
{
    if (levels == 0 || api::typeOfJson(before.view()) != ValueType::Object)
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

Result<codec::ObjectMember> Bundle::memberFor(const QString &key, const SecretBytes &value,
                                              Type type) const
{
    if (m_values == ValueForm::Base64) {
        QByteArray encoded = core::toBase64(viewOf(value));
        return codec::textMember(key, SecretBytes::takeFrom(encoded));
    }
    if (const QString fault = api::validateJsonValue(key, value); !fault.isEmpty())
        return failure(ErrorCode::InvalidValue, fault);
    const auto known = memberNamed(m_members, key);
    const ValueType wanted =
        type.value_or(known == m_members.end() ? ValueType::String : typeOf(*known));
    if (api::isString(wanted))
        return codec::textMember(key, value);
    if (auto json = api::nonStringJson(value); json && api::typeOfJson(json->view()) == wanted)
        return codec::ObjectMember{.name = key, .json = std::move(*json)};
    if (!type)
        return codec::textMember(key, value);
    return failure(ErrorCode::InvalidValue,
                   u"The value for %1 does not match its type."_s.arg(core::quoted(key)));
}

bool Bundle::isSameValue(const codec::ObjectMember &one, const codec::ObjectMember &other) const
{
    // Strings are equal regardless of how they are escaped.
    if (one.text && other.text)
        return one.text->equals(*other.text);
    if (one.json.equals(other.json))
        return true;
    if (m_values != ValueForm::Reencoded)
        return false;
    const auto left = codec::JsonDocument::parse(viewOf(one.json));
    const auto right = codec::JsonDocument::parse(viewOf(other.json));
    return left && right && isEquivalent(left->root(), right->root());
}

Result<Bundle::Change> Bundle::set(const QString &key, const SecretBytes &value, Type type)
{
    auto member = memberFor(key, value, type);
    if (!member)
        return failure(member);
    Change change = Change::Made;
    if (const auto known = memberNamed(m_members, key); known != m_members.end()) {
        if (isSameValue(*known, *member))
            return Change::None;
        if (typeOf(*known) != typeOf(*member) && typeOf(*known) != ValueType::Null)
            change = type ? Change::Retyped : Change::MadeText;
        else if (losesFields(known->json, member->json))
            change = Change::LostFields;
    }
    put(std::move(*member));
    return change;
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
    if ((m_values == ValueForm::Base64) != (other.m_values == ValueForm::Base64))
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
    if ((m_values == ValueForm::Base64) != (other.m_values == ValueForm::Base64))
        return holds(key, other.bytesOf(*wanted));
    return known != m_members.end() && isSameValue(*known, *wanted);
}

bool Bundle::holds(const QString &key, const SecretBytes &value, Type type) const
{
    const auto known = memberNamed(m_members, key);
    const auto member = memberFor(key, value, type);
    return known != m_members.end() && member && isSameValue(*known, *member);
}

std::vector<Bundle::Value> Bundle::values(const QStringList &wanted) const
{
    std::vector<Value> chosen;
    for (const codec::ObjectMember &member : m_members) {
        if (wanted.isEmpty() || wanted.contains(member.name))
            chosen.push_back(
                {.key = member.name, .bytes = bytesOf(member), .type = typeOf(member)});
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
