// A secret as a provider stores it: one JSON object of keys and values.
#pragma once

#include "agent/providers/json_layout.h"
#include "agent/providers/provider.h"
#include "shared/api/value_type.h"
#include "shared/codec/file_text.h"
#include "shared/codec/object_members.h"
#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

#include <vector>

#include <QString>
#include <QStringList>

namespace sb::agent {

class Bundle
{
public:
    /// Creates an empty bundle.
    explicit Bundle(ValueForm values = ValueForm::Text) : m_values(values), m_layout("{}") {}

    /// Returns InvalidValue if the content is not a JSON object. The message has the position and
    /// the cause, but no content. Accepts the text encodings of shared/codec/file_text.
    [[nodiscard]] static core::Result<Bundle> parse(const core::SecretBytes &content,
                                                    ValueForm values = ValueForm::Text);

    enum class Change {
        None,
        Made,
        /// The key is now a string, because the value doesn't parse as the key's previous type.
        MadeText,
        /// The key had a different JSON type than the one that was specified.
        Retyped,
        /// The key held an object, and the new value lacks some of its fields.
        LostFields,
    };

    using Type = std::optional<api::ValueType>;

    /// Sets the value of a key, with the JSON type `type`. Without one, a number, boolean, object,
    /// array or null keeps its type if `value` parses as that type, and everything else becomes a
    /// string. A bundle in base64 has no types. Other keys and the layout are preserved.
    ///
    /// Returns InvalidValue if the value isn't of its type, or if the bytes are not UTF-8, since
    /// JSON can carry those only in base64.
    [[nodiscard]] core::Result<Change> set(const QString &key, const core::SecretBytes &value,
                                           Type type = {});
    /// Returns whether the key has this value, so that `set` would change nothing.
    [[nodiscard]] bool holds(const QString &key, const core::SecretBytes &value,
                             Type type = {}) const;

    /// Copies the key's value and JSON type from `other`, or removes the key if `other` does not
    /// have it. Can fail like `set` if only one of the two bundles stores its values in base64.
    [[nodiscard]] core::Result<Change> setAsIn(const Bundle &other, const QString &key);
    /// Returns whether `setAsIn` would change nothing.
    [[nodiscard]] bool holdsAsIn(const Bundle &other, const QString &key) const;

    struct Value
    {
        QString key = {};
        /// A string as its raw text, any other type as JSON text.
        core::SecretBytes bytes = {};
        Type type = {};
    };

    /// Returns the existing keys among `wanted`, or all keys if `wanted` is empty, in the bundle's
    /// order.
    [[nodiscard]] std::vector<Value> values(const QStringList &wanted) const;

    [[nodiscard]] QStringList keys() const;

    /// Returns JSON in the layout and encoding of the parsed content.
    [[nodiscard]] core::SecretBytes toJson() const;

private:
    /// Returns the member that `set` would store, or its error.
    [[nodiscard]] core::Result<codec::ObjectMember>
    memberFor(const QString &key, const core::SecretBytes &value, Type type) const;
    [[nodiscard]] bool isSameValue(const codec::ObjectMember &one,
                                   const codec::ObjectMember &other) const;
    /// Replaces the member of the same name, or adds it.
    void put(codec::ObjectMember member);
    [[nodiscard]] core::SecretBytes bytesOf(const codec::ObjectMember &member) const;

    ValueForm m_values;
    std::vector<codec::ObjectMember> m_members;
    /// Always has the same members as m_members.
    JsonLayout m_layout;
    codec::TextForm m_form;
};

} // namespace sb::agent
