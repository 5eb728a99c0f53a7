// Fields for the connection to one server. Only the address is needed; the others are settings that
// few users change.
#pragma once

#include "console/session/connection_profile.h"

#include <expected>

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>

namespace sb::console {

/// Field with an invalid value, and what is wrong.
struct FieldFault
{
    QString pointer = {};
    QString text = {};
};

struct ConnectionFields
{
    /// The fields become children of `parent`. A form adds them to its rows.
    explicit ConnectionFields(QWidget *parent);

    void fill(const ConnectionProfile &profile);
    /// Returns `base` with the typed values.
    [[nodiscard]] std::expected<ConnectionProfile, FieldFault>
    read(const ConnectionProfile &base) const;

    /// True if the address uses unencrypted HTTP to another machine, which the user must explicitly
    /// allow.
    [[nodiscard]] bool isInTheClear() const;
    /// True if the user has typed a scheme, such as `https://` or `http://`.
    [[nodiscard]] bool hasScheme() const;

    QLineEdit *address;
    QCheckBox *plainHttp;
    QLineEdit *name;
    QComboBox *environment;
    QLineEdit *caFile;
    QLineEdit *pin;
};

} // namespace sb::console
