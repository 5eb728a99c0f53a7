// Headers that nearly every test includes, parsed once per build. No file may rely on them, as for
// cmake/precompiled.h.
#pragma once

#include "cmake/precompiled.h"

#include <random>

#include <QNetworkAccessManager>
#include <QProcess>
#include <QRandomGenerator>
#include <QSignalSpy>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>
