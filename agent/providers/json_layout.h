// The text of a JSON object whose values can be changed one at a time. Line breaks and indentation
// are preserved, because people read and edit these files.
#pragma once

#include "shared/core/secret_bytes.h"

#include <string_view>
#include <vector>

#include <QByteArray>
#include <QString>

namespace sb::agent {

class JsonLayout
{
public:
    /// `object` must be a valid JSON object in UTF-8.
    explicit JsonLayout(std::string_view object);

    /// Replaces the value of the member at index `at`.
    void replace(std::size_t at, const core::SecretBytes &json);
    /// Adds a member at the end, spaced like the one before it.
    void append(const QString &name, const core::SecretBytes &json);
    /// Removes the member at index `at`. The others keep their spacing.
    void remove(std::size_t at);

    [[nodiscard]] core::SecretBytes text() const;

private:
    struct Member
    {
        /// The text between the previous value and this name, including the comma.
        QByteArray before = {};
        /// Includes the quotes, as in the text.
        QByteArray name = {};
        /// The text between the name and the value.
        QByteArray between = {};
        core::SecretBytes value = {};
    };

    /// Text before the first member and after the last one.
    QByteArray m_begin;
    QByteArray m_end;
    std::vector<Member> m_members;
};

} // namespace sb::agent
